package org.chancery.ledger;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The assigned role of a cluster node (ADR 0023). All roles vote and store every ledger and the keys. */
public enum NodeRole {
    /** Executes commands as the leader and replays them otherwise. The default. */
    ENGINE,
    /** Replays, and becomes leader only while no engine node can. */
    STANDBY,
    /** Starts without engine, database and console. Acts as a standby while it still has them. */
    LOG_ONLY;

    /** Returns the name used in membership changes and in the node list. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<NodeRole> of(String label) {
        return Stream.of(values()).filter(role -> role.label().equals(label)).findFirst();
    }
}
