package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.ledger.DiskSpace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that on a nearly full disk, writes are rejected before they can fail and reads continue. Writes resume once
 * space is freed.
 */
class LowDiskSpaceTest {

    private static final long MIN_FREE = 1_000;

    @TempDir
    private Path directory;

    private final AtomicLong free = new AtomicLong(2 * MIN_FREE);
    private LicenceNodeFixture node;

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory);
        node.ledger.disk(DiskSpace.measuredBy(free::get, MIN_FREE));
    }

    @Test
    void writesStopOnLowDiskAndResumeWithoutARestart() throws Exception {
        try (Engine engine = node.start()) {
            String number = submit(engine, "a");
            String task = task(engine, number);
            free.set(MIN_FREE - 1);
            await(engine, EngineAvailability.DISK_FULL);
            long size = node.ledger.head().size();
            assertThatThrownBy(() -> engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOfSatisfying(
                            EngineException.DiskFull.class,
                            rejection -> assertThat(rejection.code()).isEqualTo("disk-full"));
            assertThatThrownBy(() -> submit(engine, "b")).isInstanceOf(EngineException.DiskFull.class);
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            assertThat(engine.tasks().open(AMR_LI, task).task().caseNumber()).isEqualTo(number);
            assertThat(node.ledger.head().size()).as("nothing was written").isEqualTo(size);

            free.set(2 * MIN_FREE);
            await(engine, EngineAvailability.OPEN);
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }

    @Test
    void nodeStartsOnAFullDiskForReading() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
        }
        free.set(MIN_FREE - 1);
        try (Engine engine = node.start()) {
            assertThat(engine.availability()).isEqualTo(EngineAvailability.DISK_FULL);
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            free.set(2 * MIN_FREE);
            await(engine, EngineAvailability.OPEN);
            engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }
}
