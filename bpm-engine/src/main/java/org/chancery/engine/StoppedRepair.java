package org.chancery.engine;

import java.util.List;

/** The result of repairing a stopped node's database. */
public sealed interface StoppedRepair {

    /**
     * The database was compared with the ledger and rows were restored.
     *
     * @param found the differences, for at most {@link Integrity#MOST_NAMED} rows
     * @param rows the number of rows that differed
     * @param restored the number of rows restored; 0 if more differed than can be reported
     */
    record Compared(List<AuditReport.Difference> found, long rows, long restored) implements StoppedRepair {

        public Compared {
            found = List.copyOf(found);
        }
    }

    /**
     * No repair is needed, because the next start rebuilds the database from the ledger.
     *
     * @param where its directory or URL
     */
    record Rebuilt(String where) implements StoppedRepair {}
}
