package org.chancery.engine.api.node;

/** Indicates whether the engine accepts writes. */
public enum EngineAvailability {
    /** This node is the leader, its state matches the ledger and a quorum is reachable. */
    OPEN,
    /**
     * Open, but the subject key store has no quorum. Existing cases continue; an application by a new person fails and
     * changes nothing.
     */
    NO_SUBJECT_KEYS,
    /** Another node is the leader. This node replicates its commits and forwards writes to it. */
    STANDBY,
    /** The node is replaying missing records or waiting for an in-doubt one. Writes wait briefly, then fail. */
    CATCHING_UP,
    /** The disk is nearly full and no other node is leader. Writes fail and change nothing; reads work. */
    DISK_FULL,
    /** The database is unreachable. Reads fail, and writes are forwarded to another node or fail. */
    NO_DATABASE,
    /** No majority of voters is reachable. Writes fail and change nothing. */
    NO_QUORUM,
    /**
     * Replay has stopped because database and ledger diverge or a leaf is unreadable. Writes fail and reads may be
     * stale until an operator repairs the node; the node's log has instructions.
     */
    DIVERGED
}
