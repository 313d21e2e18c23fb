package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.SmallDisk;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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

    private SmallDisk fileSystem;

    @BeforeEach
    void mount() throws IOException {
        fileSystem = new SmallDisk(disk, 192);
    }

    @AfterEach
    void unmount() throws IOException {
        fileSystem.close();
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
            fileSystem.fill();
            assertThatThrownBy(() -> IntStream.range(0, 500).forEach(i -> acknowledged.add(submit(engine, "key-" + i))))
                    .isInstanceOf(EngineException.class);
            noticed.set(true);
            Thread.sleep(2_000); // an operator takes longer than the node needs to notice

            fileSystem.free();

            await(engine, EngineAvailability.OPEN);
            acknowledged.add(submit(engine, "last"));
            acknowledged.forEach(number -> engine.cases().summary(FOUNDER, number));
            assertMatchesLedger(engine);
        }
    }

    @Test
    void databaseWriteWaitsUntilTheDiskHasSpace() throws Exception {
        LicenceNodeFixture node = new LicenceNodeFixture(disk);
        try (Engine engine = node.start()) {
            String number = submit(engine, "a");
            fileSystem.fill();
            Future<Boolean> flush = startFlush(node);
            assertThatThrownBy(() -> flush.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);

            fileSystem.free();

            flush.get();
            engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nodeStopsWhileADatabaseWriteWaitsAndLosesNothing() throws Exception {
        LicenceNodeFixture node = new LicenceNodeFixture(disk);
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
            fileSystem.fill();
            Future<Boolean> flush = startFlush(node);
            assertThatThrownBy(() -> flush.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        }
        fileSystem.free();

        try (Engine engine = node.start()) {
            engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }

    /** Makes H2 write more than fits into its file's gaps, without changing a row. */
    private static Future<Boolean> startFlush(LicenceNodeFixture node) {
        FutureTask<Boolean> flush = new FutureTask<>(() -> {
            try (Connection connection = DatabaseFixture.connect(node.databaseConfig());
                    Statement statement = connection.createStatement()) {
                return statement.execute("set @padding = cast(space(5000000) as clob); checkpoint");
            }
        });
        Thread.ofPlatform().daemon().start(flush);
        return flush;
    }

    @Test
    void projectionResumesAfterItsDiskWasFull(@TempDir Path other) throws Exception {
        LicenceNodeFixture node = new LicenceNodeFixture(other);
        EngineConfig config = node.config(LicenceBundles.bundle()).withDataDirectory(disk);
        try (Engine engine = EngineNode.start(config, node.ledger, node.keys)) {
            submit(engine, "a");
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(1);
            fileSystem.fill();

            submit(engine, "b");
            assertThatThrownBy(() -> engine.cases().list(FOUNDER, "", 0, 10))
                    .isInstanceOf(EngineException.NotCurrent.class);

            fileSystem.free();
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(2);
            assertMatchesLedger(engine);
        }
    }

    private Engine start(LedgerNode ledgerNode) {
        return EngineNode.start(
                TestEngines.licenceConfig("engine-1", new EngineConfig.Database.H2(disk.resolve("engine/h2"))),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys());
    }
}
