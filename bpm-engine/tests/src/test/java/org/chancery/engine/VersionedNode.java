package org.chancery.engine;

import java.util.List;

/** A node of any product release, using only types that all releases in a JVM share. Can be restarted after closing. */
public interface VersionedNode extends AutoCloseable {

    VersionedNode start();

    /** @return the number of a new case */
    String apply(String key);

    /** Claims the case's task as a clerk. */
    void claim(String number);

    /** Returns the title of a case as of the given leaf. */
    String title(String number, long leaf);

    String propose(String line);

    void confirm(String changeId, String line);

    void addShard(String name);

    /** Returns the active schema version of each running shard. */
    List<Integer> activeVersionsByShard();

    /** Executes the statement through the main shard's commit gate. */
    void write(String sql);

    /** Returns the state hash once all leaves are applied and both the audit and the integrity scan are clean. */
    String verifiedStateHash() throws InterruptedException;

    /** Audits the stopped node and returns the differing cells as {@code TABLE.COLUMN}. */
    List<String> auditOffline();

    void repairOffline();

    /** Returns the number of deviations that the conformance checker finds in the ledger. */
    long deviations();

    @Override
    void close();
}
