package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node killed at every step of the gate, in its own JVM, with a real quorum: nothing lost, nothing twice. */
@Execution(ExecutionMode.CONCURRENT) // one process at a time, which waits a minute for any election
class GateFaultsIT {

    private static final int ROUNDS = Integer.getInteger("faults.rounds", 24);
    private static final long SEED = Long.getLong("faults.seed", 20261123);

    @TempDir
    private Path folder;

    @Test
    void nothingIsLostAndNothingHappensTwice() throws Exception {
        assertThat(new FaultRounds(folder, SEED, System.out).run(ROUNDS)).isEmpty();
    }

    @Test
    @Requires(Tool.POSTGRESQL)
    void norIfAPostgresServerKeepsTheRowsAndDiesToo() throws Exception {
        try (PostgresServer server = PostgresServer.forgetful()) {
            assertThat(new FaultRounds(folder, SEED, System.out, Optional.of(server)).run(ROUNDS / 2))
                    .isEmpty();
        }
    }
}
