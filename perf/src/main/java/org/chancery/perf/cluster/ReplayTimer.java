package org.chancery.perf.cluster;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.recovery.GenesisInitializer;
import org.chancery.engine.recovery.NodeDatabase;
import org.chancery.engine.recovery.RecoveryCoordinator;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.Timing;

/**
 * Times a database rebuild from the ledger alone, as on a new node or after a loss. It builds a second database inside
 * a standby, so that the JVM is as warm as in the comparison.
 */
record ReplayTimer(Engine standby, Path directory) {

    /** The response of a node that cannot replay because it is not a standby. */
    static final String NO_STANDBY = "no-standby";

    private static final long TIMEOUT_MILLIS = 60_000;

    /** Times the replay of the whole ledger into empty tables; empty unless this node is a standby. */
    Optional<Double> measureSeconds() {
        if (standby.availability() != EngineAvailability.STANDBY) {
            return Optional.empty();
        }
        EngineConfig.Database database = new EngineConfig.Database.H2(directory);
        NodeDatabase.Prepared ready = NodeDatabase.prepare(
                database,
                opened -> new GenesisInitializer(new SchemaInstaller())
                        .prepare(
                                "replay",
                                opened,
                                standby.ledger(),
                                Clock.systemUTC(),
                                CommitFailpoints.NONE,
                                TIMEOUT_MILLIS));
        long start = System.nanoTime();
        try (RecoveryCoordinator recovery = new RecoveryCoordinator(ready.gate(), standby.ledger(), ready.database())) {
            recovery.start();
            recovery.awaitServing(TIMEOUT_MILLIS);
            return Optional.of(Timing.secondsSince(start));
        } finally {
            NodeDatabase.close(ready.database());
            DataFiles.deleteRecursively(directory);
        }
    }
}
