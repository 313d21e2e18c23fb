package org.chancery.engine.api.integrity;

/** The result of a read-only audit of a stopped node's database. */
public sealed interface OfflineAuditResult {

    /**
     * The database was compared with the ledger.
     *
     * @param cleanShutdown whether it was shut down cleanly; after a kill the last writes may be torn, so differences
     *     in them prove nothing
     */
    record Compared(AuditReport report, boolean cleanShutdown) implements OfflineAuditResult {}

    /**
     * The database's files, or all its tables, are missing.
     *
     * @param location its directory or URL
     */
    record Missing(String location) implements OfflineAuditResult {}

    /**
     * The database cannot be opened or does not record which leaves it has applied.
     *
     * @param location its directory or URL
     * @param error the database's error message
     */
    record Unreadable(String location, String error) implements OfflineAuditResult {}

    /** Another process has the database open, so its files could change while being read. */
    record InUse(String location) implements OfflineAuditResult {}

    /** The ledger is empty and the database has applied no entries. */
    record NoEntries() implements OfflineAuditResult {}
}
