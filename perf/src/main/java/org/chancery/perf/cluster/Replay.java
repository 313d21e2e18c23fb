package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.replay.Genesis;
import org.chancery.engine.replay.Keeper;
import org.chancery.engine.replay.NodeDatabase;
import org.chancery.engine.replay.SchemaScripts;
import org.chancery.perf.faults.Victims;

/**
 * Times a database rebuild from the ledger alone, as on a new node or after a loss. It builds a second database inside
 * a standby, so that the JVM is as warm as in the comparison.
 */
record Replay(Engine standby, Path folder) {

    /** The response of a node that cannot replay because it is not a standby. */
    static final String NO_STANDBY = "no-standby";

    private static final long PATIENCE_MILLIS = 60_000;

    /** Times the replay of the whole ledger into empty tables; empty unless this node is a standby. */
    Optional<Double> seconds() {
        if (standby.availability() != Availability.STANDBY) {
            return Optional.empty();
        }
        EngineConfig.Database where = new EngineConfig.Database.H2(folder);
        NodeDatabase.Ready ready = NodeDatabase.prepare(
                where,
                opened -> new Genesis(new SchemaScripts())
                        .prepare(
                                "replay",
                                opened,
                                standby.ledger(),
                                Clock.systemUTC(),
                                GateSteps.NONE,
                                PATIENCE_MILLIS));
        long begin = System.nanoTime();
        try (Keeper keeper = new Keeper(ready.gate(), standby.ledger(), ready.database())) {
            keeper.start();
            keeper.awaitServing(PATIENCE_MILLIS);
            return Optional.of((System.nanoTime() - begin) / 1e9);
        } finally {
            NodeDatabase.close(ready.database());
            delete();
        }
    }

    private void delete() {
        try {
            Victims.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
