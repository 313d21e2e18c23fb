package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Kills a node at every step of the commit gate, in its own JVM with a real quorum. Nothing may be lost or duplicated.
 */
@Execution(ExecutionMode.CONCURRENT) // each test runs one process at a time, which waits up to a minute for an election
class CommitGateFaultsIT {

    private static final int ROUNDS = Integer.getInteger("faults.rounds", 24);
    private static final long SEED = Long.getLong("faults.seed", 20261123);

    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.FAULTS)
    void oneKillAtEachStepLosesAndRepeatsNothing() throws Exception {
        assertThat(new CrashRecoveryRunner(directory, TestSeed.get(), System.out)
                        .run(CommitFailpoints.Step.values().length))
                .isEmpty();
    }

    @Test
    @Tag(Suite.FAULTS)
    void nothingIsLostAndNothingHappensTwice() throws Exception {
        assertThat(new CrashRecoveryRunner(directory, SEED, System.out).run(ROUNDS))
                .isEmpty();
    }

    @Test
    @Requires(Tool.POSTGRESQL)
    @Tag(Suite.POSTGRES)
    void nothingIsLostIfPostgresCrashesToo() throws Exception {
        try (PostgresServer server = PostgresServer.withDelayedWrites()) {
            assertThat(new CrashRecoveryRunner(directory, SEED, System.out, Optional.of(server)).run(ROUNDS / 2))
                    .isEmpty();
        }
    }
}
