package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.agrees;
import static org.chancery.engine.LicenceNode.apply;
import static org.chancery.engine.LicenceNode.await;
import static org.chancery.engine.LicenceNode.task;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.ledger.DiskSpace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that on a nearly full disk, writes are rejected before they can fail and reads continue. Writes resume once
 * space is freed.
 */
class DiskFloorTest {

    private static final long FLOOR = 1_000;

    @TempDir
    private Path folder;

    private final AtomicLong free = new AtomicLong(2 * FLOOR);
    private LicenceNode node;

    @BeforeEach
    void onADiskWithRoom() {
        node = new LicenceNode(folder);
        node.ledger.disk(DiskSpace.measured(free::get, FLOOR));
    }

    @Test
    void writesAreRefusedBelowTheFloorAndGoOnAboveItWithoutARestart() throws Exception {
        try (Engine engine = node.start()) {
            String number = apply(engine, "a");
            String task = task(engine, number);
            free.set(FLOOR - 1);
            await(engine, Availability.DISK_FULL);
            long size = node.ledger.head().size();
            assertThatThrownBy(() -> engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOfSatisfying(
                            EngineException.DiskFull.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("disk-full"));
            assertThatThrownBy(() -> apply(engine, "b")).isInstanceOf(EngineException.DiskFull.class);
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            assertThat(engine.tasks().open(AMR_LI, task).task().caseNumber()).isEqualTo(number);
            assertThat(node.ledger.head().size()).as("nothing was written").isEqualTo(size);

            free.set(2 * FLOOR);
            await(engine, Availability.OPEN);
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            agrees(engine);
        }
    }

    @Test
    void aNodeStartsOnAFullDiskForReading() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = apply(engine, "a");
        }
        free.set(FLOOR - 1);
        try (Engine engine = node.start()) {
            assertThat(engine.availability()).isEqualTo(Availability.DISK_FULL);
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            free.set(2 * FLOOR);
            await(engine, Availability.OPEN);
            engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
            agrees(engine);
        }
    }
}
