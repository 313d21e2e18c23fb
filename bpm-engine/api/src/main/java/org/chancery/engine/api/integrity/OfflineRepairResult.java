package org.chancery.engine.api.integrity;

import java.util.List;

/** The result of repairing a stopped node's database. */
public sealed interface OfflineRepairResult {

    /**
     * The database was compared with the ledger and rows were restored.
     *
     * @param differences the differences, for at most {@link IntegrityService#MAX_REPORTED_ROWS} rows
     * @param rows the number of rows that differed
     * @param restored the number of rows restored; 0 if more differed than can be reported
     */
    record Compared(List<AuditReport.Difference> differences, long rows, long restored) implements OfflineRepairResult {

        public Compared {
            differences = List.copyOf(differences);
        }
    }

    /**
     * No repair is needed, because the next start rebuilds the database from the ledger.
     *
     * @param location its directory or URL
     */
    record Rebuilt(String location) implements OfflineRepairResult {}
}
