package org.chancery.engine.replay;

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
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.Integrity;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.SetHash;
import org.chancery.engine.image.Table;

/**
 * One comparison of all live rows with the ledger state. Each table is scanned and hashed. Only if the hash differs are
 * rows compared, a few hundred at a time: first the expected rows by key, then all live keys. Each difference is
 * confirmed in a later snapshot before it is reported.
 */
final class RowRound {

    private static final int SLICE = 500;

    /** Classes of SQL states (ISO 9075-2 §24.1): data exception; syntax error or access rule violation. */
    private static final String DATA = "22";

    private static final String ACCESS = "42";

    private final SharedMoment moment;
    private final LedgerState ledger;
    private final Deque<Table> tables = new ArrayDeque<>();
    private final List<WrongRow> wrong = new ArrayList<>();
    private final List<Difference> shapes = new ArrayList<>();
    private Optional<byte[]> after = Optional.empty();
    private boolean begun;
    private long count;
    private boolean searching;
    private boolean suspicious;
    /** Whether reading the current table has already failed once. */
    private boolean failed;

    private long rows;
    private long suspicions;

    RowRound(SharedMoment moment, LedgerState ledger) {
        this.moment = moment;
        this.ledger = ledger;
    }

    /**
     * Performs the next step.
     *
     * @return whether there are more steps
     * @throws LedgerState.Altered if a difference is caused by a modified state file
     */
    boolean next() throws SQLException {
        if (!begun) {
            begun = true;
            shapes.addAll(moment.ask((snapshot, underway) -> shapes(LiveTables.load(snapshot))));
        } else if (!tables.isEmpty()) {
            try {
                step(tables.peek());
            } catch (SQLException e) {
                unreadable(e);
            }
        }
        return !tables.isEmpty();
    }

    private void step(Table table) throws SQLException {
        if (searching) {
            if (!slice(table)) {
                others(table);
                if (!suspicious && !hashFits(table)) { // every row matches, so one must be duplicated
                    ledger.requireSound(table.name());
                    shapes.add(whole(table, "(other rows)"));
                }
                leave();
            }
        } else if (hashFits(table)) {
            rows += ledger.count(table);
            leave();
        } else {
            suspicions++;
            searching = true;
        }
    }

    private boolean hashFits(Table table) throws SQLException {
        return moment.ask((snapshot, underway) -> hashFits(snapshot, underway, table));
    }

    private static Difference whole(Table table, String live) {
        return new Difference(table.name(), CellDifferences.ALL, CellDifferences.ALL, "(rows)", live);
    }

    private boolean hashFits(Connection snapshot, Underway underway, Table table) throws SQLException {
        SetHash live = new SetHash();
        LongAdder number = new LongAdder();
        Set<ByteBuffer> except = underway.keys(table);
        TableRows.scan(snapshot, table, (key, values) -> {
            if (except.isEmpty() || !underway.touches(table, RowBytes.key(table, key))) {
                live.add(RowBytes.of(table, values));
                number.increment();
            }
        });
        return ledger.has(table, live, number.sum(), except);
    }

    /** Returns whether the current table's hash differs and the rows are still being identified. */
    boolean isSearching() {
        return searching;
    }

    private void leave() {
        tables.remove();
        after = Optional.empty();
        searching = false;
        suspicious = false;
        failed = false;
    }

    /** Reports a table with unreadable values as a finding and continues. Other failures are rethrown. */
    private void unreadable(SQLException e) throws SQLException {
        String state = String.valueOf(e.getSQLState());
        if (!state.startsWith(DATA) && !state.startsWith(ACCESS)) {
            throw e;
        }
        if (failed) {
            shapes.add(whole(tables.peek(), "(cannot be read)"));
            leave();
        } else {
            failed = true;
        }
    }

    /** @return whether the ledger state may have more rows in this table */
    private boolean slice(Table table) throws SQLException {
        Slice slice = moment.ask((snapshot, underway) -> {
            List<LedgerState.Row> next = ledger.next(table, after, SLICE);
            return new Slice(next, compare(snapshot, underway, table, next));
        });
        lookAgain(table, slice.differing().stream().map(WrongRow::key).toList());
        rows += slice.rows().size();
        after = slice.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(slice.rows().getLast().id());
        return after.isPresent();
    }

    private record Slice(List<LedgerState.Row> rows, List<WrongRow> differing) {}

    private List<Difference> shapes(LiveTables live) {
        TableShapes all = new TableShapes(live);
        for (Table table : ledger.tables()) {
            if (all.common(table).columns().size() == table.columns().size()) {
                tables.add(table);
            }
        }
        all.strangers();
        return all.differences();
    }

    /** Reports only the rows that still differ in a later snapshot. */
    private void lookAgain(Table table, List<Object[]> keys) throws SQLException {
        suspicions += keys.size();
        List<WrongRow> differing = keys.isEmpty() ? List.of() : compare(table, keys);
        if (differing.isEmpty()) {
            return;
        }
        if (!suspicious) {
            ledger.requireSound(table.name());
        }
        suspicious = true;
        count += differing.size();
        differing.stream()
                .limit(Math.max(0, Integrity.MOST_NAMED - wrong.size()))
                .forEach(wrong::add);
    }

    /** Returns the rows among these that currently differ. */
    List<WrongRow> compare(Table table, List<Object[]> keys) throws SQLException {
        return moment.ask((snapshot, underway) -> compare(
                snapshot,
                underway,
                table,
                keys.stream().map(key -> ledger.row(table, key)).toList()));
    }

    private static List<WrongRow> compare(
            Connection snapshot, Underway underway, Table table, List<LedgerState.Row> rows) throws SQLException {
        Map<ByteBuffer, Object[]> live = LiveRows.of(
                snapshot, table, rows.stream().map(LedgerState.Row::key).toList());
        List<WrongRow> differing = new ArrayList<>();
        for (LedgerState.Row row : rows) {
            if (!underway.touches(table, row.id())) {
                List<Difference> cells =
                        CellDifferences.of(table, row.key(), row.values(), live.get(ByteBuffer.wrap(row.id())));
                if (!cells.isEmpty()) {
                    differing.add(new WrongRow(table, row.key(), cells));
                }
            }
        }
        return differing;
    }

    /** Finds live rows that the ledger does not have. */
    private void others(Table table) throws SQLException {
        List<Object[]> strange = moment.ask((snapshot, underway) -> {
            Map<ByteBuffer, Object[]> unknown = new LinkedHashMap<>();
            TableRows.keys(snapshot, table, key -> {
                LedgerState.Row row = ledger.row(table, key);
                if (row.values() == null && !underway.touches(table, row.id())) {
                    unknown.put(ByteBuffer.wrap(row.id()), key);
                }
            });
            return List.copyOf(unknown.values());
        });
        for (int from = 0; from < strange.size(); from += SLICE) {
            lookAgain(table, strange.subList(from, Math.min(strange.size(), from + SLICE)));
        }
    }

    /** Returns the differences found so far. */
    Found found() {
        return new Found(wrong, shapes, count);
    }

    /** Returns the number of tables and rows that differed at first, whether confirmed or not. */
    long suspicions() {
        return suspicions;
    }

    /** Returns the number of expected rows compared. */
    long rows() {
        return rows;
    }
}
