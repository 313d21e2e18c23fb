package org.chancery.engine.recovery;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * One comparison of all live rows with the ledger state. Each table is scanned and hashed. Only if the hash differs are
 * rows compared, a few hundred at a time: first the expected rows by key, then all live keys. Each difference is
 * confirmed in a later snapshot before it is reported.
 */
final class IntegrityScan {

    private static final int SLICE_SIZE = 500;

    /** Classes of SQL states (ISO 9075-2 §24.1): data exception; syntax error or access rule violation. */
    private static final String DATA = "22";

    private static final String ACCESS = "42";

    private final AlignedSnapshotReader reader;
    private final LedgerStateStore ledger;
    private final VerifiedTables verified;
    private final Deque<TableDefinition> tables = new ArrayDeque<>();
    private final List<DivergentRow> divergent = new ArrayList<>();
    private final List<Difference> schemaDifferences = new ArrayList<>();
    private Optional<byte[]> after = Optional.empty();
    private boolean started;
    private long count;
    private boolean searching;
    private boolean differenceConfirmed;
    /** Whether reading the current table has already failed once. */
    private boolean failed;

    private long rows;
    private long suspectCount;

    IntegrityScan(AlignedSnapshotReader reader, LedgerStateStore ledger) {
        this(reader, ledger, new VerifiedTables());
    }

    /** @param verified what this scan skips, and receives what it finds to be equal */
    IntegrityScan(AlignedSnapshotReader reader, LedgerStateStore ledger, VerifiedTables verified) {
        this.verified = verified;
        this.reader = reader;
        this.ledger = ledger;
    }

    /**
     * Performs the next step.
     *
     * @return whether there are more steps
     * @throws LedgerStateStore.TamperedException if a difference is caused by a modified state file
     */
    boolean next() throws SQLException {
        if (!started) {
            started = true;
            start();
        } else if (!tables.isEmpty()) {
            try {
                step(tables.peek());
            } catch (SQLException e) {
                handleReadFailure(e);
            }
        }
        return !tables.isEmpty();
    }

    private void start() throws SQLException {
        if (verified.containsSchema()) {
            tables.addAll(ledger.tables());
        } else {
            schemaDifferences.addAll(reader.read((snapshot, inFlight) -> compareSchema(LiveSchema.load(snapshot))));
        }
        if (schemaDifferences.isEmpty()) {
            verified.addSchema();
        }
    }

    private void step(TableDefinition table) throws SQLException {
        if (searching) {
            if (!compareSlice(table)) {
                findExtraRows(table);
                if (!differenceConfirmed && !hashMatches(table)) { // every row matches, so one must be duplicated
                    ledger.verifyTable(table.name());
                    schemaDifferences.add(tableDifference(table, "(other rows)"));
                }
                finishTable();
            }
        } else if (verified.contains(table.name()) || hashMatches(table)) {
            rows += ledger.count(table);
            finishTable();
        } else {
            suspectCount++;
            searching = true;
        }
    }

    private boolean hashMatches(TableDefinition table) throws SQLException {
        return reader.read((snapshot, inFlight) -> hashMatches(snapshot, inFlight, table));
    }

    private static Difference tableDifference(TableDefinition table, String live) {
        return new Difference(table.name(), RowDiffer.ALL, RowDiffer.ALL, "(rows)", live);
    }

    private boolean hashMatches(Connection snapshot, InFlightRows inFlight, TableDefinition table) throws SQLException {
        RowSetHash live = new RowSetHash();
        LongAdder number = new LongAdder();
        Set<ByteBuffer> except = inFlight.keys(table);
        TableScanner.scan(snapshot, table, (key, values) -> {
            if (except.isEmpty() || !inFlight.contains(table, CanonicalRowCodec.encodeKey(table, key))) {
                live.add(CanonicalRowCodec.encode(table, values));
                number.increment();
            }
        });
        boolean matches = ledger.matches(table, live, number.sum(), except);
        if (matches && except.isEmpty()) {
            verified.add(table.name());
        }
        return matches;
    }

    /** Returns whether the current table's hash differs and the rows are still being identified. */
    boolean isSearching() {
        return searching;
    }

    private void finishTable() {
        tables.remove();
        after = Optional.empty();
        searching = false;
        differenceConfirmed = false;
        failed = false;
    }

    /** Reports a table with unreadable values as a finding and continues. Other failures are rethrown. */
    private void handleReadFailure(SQLException e) throws SQLException {
        String state = String.valueOf(e.getSQLState());
        if (!state.startsWith(DATA) && !state.startsWith(ACCESS)) {
            throw e;
        }
        if (failed) {
            schemaDifferences.add(tableDifference(tables.peek(), "(cannot be read)"));
            finishTable();
        } else {
            failed = true;
        }
    }

    /** @return whether the ledger state may have more rows in this table */
    private boolean compareSlice(TableDefinition table) throws SQLException {
        Slice slice = reader.read((snapshot, inFlight) -> {
            List<LedgerStateStore.Row> next = ledger.readPage(table, after, SLICE_SIZE);
            return new Slice(next, compare(snapshot, inFlight, table, next));
        });
        confirm(table, slice.differing().stream().map(DivergentRow::key).toList());
        rows += slice.rows().size();
        after = slice.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(slice.rows().getLast().id());
        return after.isPresent();
    }

    private record Slice(List<LedgerStateStore.Row> rows, List<DivergentRow> differing) {}

    private List<Difference> compareSchema(LiveSchema live) {
        SchemaComparator all = new SchemaComparator(live);
        for (TableDefinition table : ledger.tables()) {
            if (all.commonColumns(table).columns().size() == table.columns().size()) {
                tables.add(table);
            }
        }
        all.reportUnknownTables();
        return all.differences();
    }

    /** Reports only the rows that still differ in a later snapshot. */
    private void confirm(TableDefinition table, List<Object[]> keys) throws SQLException {
        suspectCount += keys.size();
        List<DivergentRow> differing = keys.isEmpty() ? List.of() : compare(table, keys);
        if (differing.isEmpty()) {
            return;
        }
        if (!differenceConfirmed) {
            ledger.verifyTable(table.name());
        }
        differenceConfirmed = true;
        count += differing.size();
        differing.stream()
                .limit(Math.max(0, IntegrityService.MAX_REPORTED_ROWS - divergent.size()))
                .forEach(divergent::add);
    }

    /** Returns the rows among these that currently differ. */
    List<DivergentRow> compare(TableDefinition table, List<Object[]> keys) throws SQLException {
        return reader.read((snapshot, inFlight) -> compare(
                snapshot,
                inFlight,
                table,
                keys.stream().map(key -> ledger.row(table, key)).toList()));
    }

    private static List<DivergentRow> compare(
            Connection snapshot, InFlightRows inFlight, TableDefinition table, List<LedgerStateStore.Row> rows)
            throws SQLException {
        Map<ByteBuffer, Object[]> live = LiveRowReader.read(
                snapshot, table, rows.stream().map(LedgerStateStore.Row::key).toList());
        List<DivergentRow> differing = new ArrayList<>();
        for (LedgerStateStore.Row row : rows) {
            if (!inFlight.contains(table, row.id())) {
                List<Difference> cells =
                        RowDiffer.diff(table, row.key(), row.values(), live.get(ByteBuffer.wrap(row.id())));
                if (!cells.isEmpty()) {
                    differing.add(new DivergentRow(table, row.key(), cells));
                }
            }
        }
        return differing;
    }

    /** Finds live rows that the ledger does not have. */
    private void findExtraRows(TableDefinition table) throws SQLException {
        List<Object[]> extra = reader.read((snapshot, inFlight) -> {
            Map<ByteBuffer, Object[]> unknown = new LinkedHashMap<>();
            TableScanner.readKeys(snapshot, table, key -> {
                LedgerStateStore.Row row = ledger.row(table, key);
                if (row.values() == null && !inFlight.contains(table, row.id())) {
                    unknown.put(ByteBuffer.wrap(row.id()), key);
                }
            });
            return List.copyOf(unknown.values());
        });
        for (int from = 0; from < extra.size(); from += SLICE_SIZE) {
            confirm(table, extra.subList(from, Math.min(extra.size(), from + SLICE_SIZE)));
        }
    }

    /** Returns the differences found so far. */
    IntegrityFindings findings() {
        return new IntegrityFindings(divergent, schemaDifferences, count);
    }

    /** Returns the number of tables and rows that differed at first, whether confirmed or not. */
    long suspectCount() {
        return suspectCount;
    }

    /** Returns the number of expected rows compared. */
    long rows() {
        return rows;
    }
}
