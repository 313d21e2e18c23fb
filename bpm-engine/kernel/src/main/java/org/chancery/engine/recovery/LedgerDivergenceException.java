package org.chancery.engine.recovery;

import org.chancery.engine.api.StartupException;

/**
 * Thrown if the database does not match the ledger's state before a leaf, or the leaf cannot be read. Replay stops and
 * the node rejects writes. The message explains how to recover.
 */
public final class LedgerDivergenceException extends RuntimeException {

    private final long leaf;

    public LedgerDivergenceException(long leaf, String detail, Throwable cause) {
        super(
                "Database and ledger diverge at leaf " + leaf + ": " + detail
                        + ". The node rejects writes; stop it, move its database aside and restart it to rebuild the database"
                        + " from the ledger",
                cause);
        this.leaf = leaf;
    }

    /** For a record that this node cannot read. Replay stops, since later records depend on it. */
    static LedgerDivergenceException unreadable(long leaf, Exception cause) {
        return new LedgerDivergenceException(
                "Leaf " + leaf + " of the ledger cannot be read here: " + cause.getMessage()
                        + ". The node rejects writes; restore its ledger and keys from another voter",
                leaf,
                cause);
    }

    /** For a record in a newer format, on a node that was not upgraded or was downgraded. */
    static LedgerDivergenceException newerFormat(long leaf) {
        return new LedgerDivergenceException(
                "Leaf " + leaf + " of the ledger was written by a newer version of Chancery, which this version does"
                        + " not read; nothing is damaged or changed. The node rejects writes; start it with the version"
                        + " of the other nodes",
                leaf,
                null);
    }

    /** For a record that activates a schema version unknown to this release. */
    static LedgerDivergenceException unknownSchema(long leaf, String module, int version) {
        return new LedgerDivergenceException(
                "Leaf " + leaf + " of the ledger activates version " + version + " of the schema of " + module
                        + ", which this release does not support; nothing is damaged or lost. The node rejects writes;"
                        + " start it with the release of Chancery that wrote this leaf, or a newer one",
                leaf,
                null);
    }

    /** For a record that enables a feature that this node does not list. */
    static LedgerDivergenceException missingFeature(long leaf, StartupException refusal) {
        return new LedgerDivergenceException(refusal.getMessage(), leaf, refusal);
    }

    private LedgerDivergenceException(String message, long leaf, Throwable cause) {
        super(message, cause);
        this.leaf = leaf;
    }

    public long leaf() {
        return leaf;
    }
}
