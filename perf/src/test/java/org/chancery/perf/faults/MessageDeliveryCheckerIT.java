package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code bench delivery} crash that leaves a message both received and still in its outbox. */
@Tag(Suite.FAULTS)
class MessageDeliveryCheckerIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the nodes' output for diagnosis
    private Path directory;

    @Test
    void messageActsOnceThoughItsRecipientsNodeDiesBetweenQuorumAndDatabase() throws Exception {
        DeliveryCrashPoint crash =
                new DeliveryCrashPoint(MessageDeliveryChecker.RECEIVED, CommitFailpoints.Step.AFTER_QUORUM);

        assertThat(DeliveryCrashRunner.run(directory, List.of(crash), System.out))
                .isEmpty();
    }
}
