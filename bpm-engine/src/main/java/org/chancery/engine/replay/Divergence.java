package org.chancery.engine.replay;

/**
 * The database does not hold what the ledger says it held before a leaf, or the leaf cannot be read. Replay stops here
 * and the node stays closed for writing; the message says what mends it.
 */
public final class Divergence extends RuntimeException {

    private final long leaf;

    public Divergence(long leaf, String what, Throwable cause) {
        super(
                "Database and ledger diverge at leaf " + leaf + ": " + what
                        + ". The node rejects writes; stop it, move its database aside and restart it to rebuild the database"
                        + " from the ledger",
                cause);
        this.leaf = leaf;
    }

    /** A record that cannot be read here: nothing behind it can be applied either, so replay stops. */
    static Divergence unreadable(long leaf, Exception cause) {
        return new Divergence(
                "Leaf " + leaf + " of the ledger cannot be read here: " + cause.getMessage()
                        + ". The node rejects writes; restore its ledger and keys from another voter",
                leaf,
                cause);
    }

    /** A node that was not upgraded, or was put back, while others write what it does not read. */
    static Divergence newerFormat(long leaf) {
        return new Divergence(
                "Leaf " + leaf + " of the ledger was written by a newer version of Chancery, which this version does"
                        + " not read; nothing is damaged or changed. The node rejects writes; start it with the version"
                        + " of the other nodes",
                leaf,
                null);
    }

    /** The same, where the ledger goes over to a version of the schema that did not come with this program. */
    static Divergence unknownSchema(long leaf, int version) {
        return new Divergence(
                "Leaf " + leaf + " of the ledger activates version " + version + " of the schema, which this"
                        + " release does not support; nothing is damaged or lost. The node rejects writes; start it with"
                        + " the release of Chancery that wrote this leaf, or a newer one",
                leaf,
                null);
    }

    private Divergence(String message, long leaf, Throwable cause) {
        super(message, cause);
        this.leaf = leaf;
    }

    public long leaf() {
        return leaf;
    }
}
