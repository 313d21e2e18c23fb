package org.chancery.engine.api.integrity;

import java.util.List;

/**
 * The recorded description of restoring rows in one node's database from the ledger.
 *
 * @param id the idempotency key
 * @param node the id of the node that owns the database, as in records
 * @param ground the reason, stored permanently as plaintext
 * @param rows the restored rows
 */
public record RowRestoration(String id, String node, String ground, List<Row> rows) {

    public RowRestoration {
        rows = List.copyOf(rows);
    }

    /**
     * A restored row.
     *
     * @param key the primary key, or its SHA-256 if the ledger never had the row, because the key is then untrusted
     * @param columns the columns that differed; {@code *} for a missing or extra row
     */
    public record Row(String table, String key, List<String> columns) {

        public Row {
            columns = List.copyOf(columns);
        }
    }
}
