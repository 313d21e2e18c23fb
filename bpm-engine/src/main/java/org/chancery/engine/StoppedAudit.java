package org.chancery.engine;

/** The result of a read-only audit of a stopped node's database. */
public sealed interface StoppedAudit {

    /**
     * The database was compared with the ledger.
     *
     * @param closed whether it was shut down cleanly; after a kill the last writes may be torn, so differences in them
     *     prove nothing
     */
    record Compared(AuditReport report, boolean closed) implements StoppedAudit {}

    /**
     * The database's files, or all its tables, are missing.
     *
     * @param where its directory or URL
     */
    record Missing(String where) implements StoppedAudit {}

    /**
     * The database cannot be opened or does not record which leaves it has applied.
     *
     * @param where its directory or URL
     * @param why the database's error message
     */
    record Unreadable(String where, String why) implements StoppedAudit {}

    /** Another process has the database open, so its files could change while being read. */
    record InUse(String where) implements StoppedAudit {}

    /** The ledger is empty and the database has applied no entries. */
    record NoEntries() implements StoppedAudit {}
}
