package org.chancery.engine.api.integrity;

import java.util.List;

/**
 * The result of rebuilding the state from the ledger and comparing it with a database. Both sides use the leaves that
 * the database reports as applied.
 *
 * @param head the last applied leaf index plus one: the ledger size that the comparison covers
 * @param behind leaves the database has yet to replay, e.g. after a crash; not counted as a difference
 * @param tables gated tables compared
 * @param rows rows compared
 * @param differences all differences found; empty if database and ledger match
 * @param erasedFields personal fields that are unreadable because their subject key was erased; not counted as a
 *     difference
 */
public record AuditReport(
        long head, long behind, int tables, long rows, List<Difference> differences, long erasedFields) {

    /**
     * A cell that differs. A row that exists on only one side is reported once, with column {@code *}. A table or
     * column that exists on only one side or is unreadable is reported once, with key {@code *}.
     *
     * @param key primary key, columns joined by {@code /}
     * @param ledgerValue the ledger's value as text, or {@code (no row)}
     * @param liveValue the live database's value, in the same format
     */
    public record Difference(String table, String key, String column, String ledgerValue, String liveValue) {}

    public boolean isConsistent() {
        return differences.isEmpty();
    }
}
