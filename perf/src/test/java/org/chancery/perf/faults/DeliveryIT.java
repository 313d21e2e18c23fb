package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.chancery.engine.gate.GateSteps;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Of the deaths of {@code bench delivery}, the one after which a message is both taken in and still in its outbox. */
@Tag(Suite.FAULTS)
class DeliveryIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // the nodes' output tells what went wrong
    private Path folder;

    @Test
    void aMessageActsOnceThoughItsRecipientsNodeDiesBetweenQuorumAndDatabase() throws Exception {
        DeliveryDeath death = new DeliveryDeath(Delivery.RECEIVED, GateSteps.Step.AFTER_QUORUM);

        assertThat(DeliveryRounds.run(folder, List.of(death), System.out)).isEmpty();
    }
}
