package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.cases.CaseServicesFixture.AMR_LI;
import static org.chancery.engine.cases.CaseServicesFixture.FOUNDER;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node on its own file system while an unrelated file fills it. Mounting requires root. */
@Requires(Tool.MOUNT)
@Tag(Suite.FAULTS)
class SmallDiskIT {

    private static final long MEGABYTE = 1 << 20;
    private static final long MIN_FREE_BYTES = 48 * MEGABYTE;

    /** Below the free-space threshold, but enough for in-flight writes. */
    private static final long LEFT = 30 * MEGABYTE;

    @TempDir
    private Path disk;

    private boolean mounted;

    @BeforeEach
    void mount() throws Exception {
        mounted = run("mount", "-t", "tmpfs", "-o", "size=192m,mode=700", "tmpfs", disk.toString());
        assertThat(mounted).as("mount a small file system").isTrue();
    }

    @AfterEach
    void unmount() throws Exception {
        if (mounted) {
            run("umount", "-l", disk.toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    }

    @Test
    void fullDiskStopsOnlyWrites() throws Exception {
        DiskSpace space = DiskSpace.of(disk, MIN_FREE_BYTES);
        LedgerNodeConfig config =
                LedgerNodeConfig.singleMachine("chancery.test/small", disk).withDiskSpace(space);
        try (LedgerNode ledgerNode = LedgerNode.start(config);
                Engine engine = start(ledgerNode)) {
            String number = submit(engine, "a");
            String task = task(engine, number);

            Path filler = disk.resolve("filler");
            try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
                byte[] block = new byte[(int) MEGABYTE];
                while (disk.toFile().getUsableSpace() > LEFT) {
                    file.write(block);
                }
            }
            await(engine, EngineAvailability.DISK_FULL);
            assertThatThrownBy(() -> engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOf(EngineException.DiskFull.class);
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            assertThat(engine.ledger().receipt(0).text()).isNotEmpty();

            Files.delete(filler);
            await(engine, EngineAvailability.OPEN);
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }

    @Test
    void nodeResumesAfterWritesFailedOnADiskThatFilledAtOnce() throws Exception {
        AtomicBoolean noticed = new AtomicBoolean();
        DiskSpace space = DiskSpace.measuredBy(
                () -> noticed.get() ? disk.toFile().getUsableSpace() : Long.MAX_VALUE, MIN_FREE_BYTES);
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/small", disk)
                        .withDiskSpace(space));
                Engine engine = start(ledgerNode)) {
            List<String> acknowledged = new ArrayList<>(List.of(submit(engine, "first")));
            run("dd", "if=/dev/zero", "of=" + disk.resolve("filler"), "bs=1M");
            assertThatThrownBy(() -> IntStream.range(0, 500).forEach(i -> acknowledged.add(submit(engine, "key-" + i))))
                    .isInstanceOf(EngineException.class);
            noticed.set(true);
            Thread.sleep(2_000); // an operator takes longer than the node needs to notice

            Files.delete(disk.resolve("filler"));

            await(engine, EngineAvailability.OPEN);
            acknowledged.add(submit(engine, "last"));
            acknowledged.forEach(number -> engine.cases().summary(FOUNDER, number));
            assertMatchesLedger(engine);
        }
    }

    @Test
    void projectionResumesAfterItsDiskWasFull(@TempDir Path other) throws Exception {
        LicenceNodeFixture node = new LicenceNodeFixture(other);
        EngineConfig config = node.config(LicenceBundles.bundle()).withDataDirectory(disk);
        try (Engine engine = EngineNode.start(config, node.ledger, node.keys)) {
            submit(engine, "a");
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(1);
            Path filler = disk.resolve("filler");
            assertThat(run("dd", "if=/dev/zero", "of=" + filler, "bs=1M"))
                    .as("ends with a full disk")
                    .isFalse();

            submit(engine, "b");
            assertThatThrownBy(() -> engine.cases().list(FOUNDER, "", 0, 10))
                    .isInstanceOf(EngineException.NotCurrent.class);

            Files.delete(filler);
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(2);
            assertMatchesLedger(engine);
        }
    }

    private Engine start(LedgerNode ledgerNode) {
        return EngineNode.start(
                new EngineConfig(
                        "engine-1",
                        new EngineConfig.Database.H2(disk.resolve("engine/h2")),
                        Clock.systemUTC(),
                        List.of(LicenceBundles.bundle()),
                        LicenceBundles.checks(),
                        true),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys());
    }
}
