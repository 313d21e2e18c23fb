package org.chancery.engine.archive;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.recovery.DefaultIntegrityService;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.cases.CaseTable;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;

/**
 * Moves the rows of ended cases from the database into archive records, and deletes old leaf markers. Each record is an
 * ordinary transaction, so a crash loses nothing. Runs on the leader. Thread-safe.
 */
public final class CaseArchiver implements Runnable {

    /** Reading one case decodes its whole record. */
    private static final int CASES_PER_RECORD = 50;

    private static final long TARGET_RECORD_BYTES = 256 * 1024;

    /** A larger case stays in the database, because the record that restores it must also fit. */
    private static final long MAX_CASE_BYTES = Ledger.MAX_PRIVATE_BYTES / 2;

    /** Recovery and the integrity scan read the latest markers. */
    private static final long RETAINED_MARKERS = 2_000;

    private static final long MARKERS_PER_RECORD = 2_000;

    /** The condition that no background task needs the case {@code c}. */
    private static final String NOTHING_PENDING = CaseTable.all().stream()
            .filter(table -> table.pending().isPresent())
            .map(table -> " and not exists (select 1 from %s where %s = c.%s and %s)"
                    .formatted(
                            table.name(),
                            table.column(),
                            table.byRoot() ? "ROOT_ID_" : "NUMBER_",
                            table.pending().get()))
            .collect(Collectors.joining());

    private record EndedCase(String number, String root, long endedAt) {}

    private final TransactionRunner transactions;
    private final InstantSource clock;
    private final Duration delay;
    private final DefaultIntegrityService integrity;

    /** The last case that this run has looked at. */
    private EndedCase position;

    /**
     * @param delay the time for which an ended case stays in the database
     * @param integrity compares rows with the ledger, so that an edited case is never archived
     */
    public CaseArchiver(
            TransactionRunner transactions, InstantSource clock, Duration delay, DefaultIntegrityService integrity) {
        this.transactions = transactions;
        this.clock = clock;
        this.delay = delay;
        this.integrity = integrity;
    }

    /** Archives the cases that are due now, except those in use. */
    @Override
    public synchronized void run() {
        Instant due = clock.instant().minus(delay);
        position = new EndedCase("", "", 0);
        boolean more = true;
        while (more) {
            integrity.matchesLedger(List.of()); // lets it catch up before any row is locked
            more = transactions.run(connection -> {
                try {
                    return writeRecord(connection, due);
                } catch (SQLException e) {
                    throw Jdbc.translate(e);
                }
            });
        }
    }

    /** @return whether there may be more to do */
    private boolean writeRecord(Connection connection, Instant due) throws SQLException {
        GateTransaction transaction = GateTransaction.of(connection).orElseThrow();
        List<RowImage> counters = read(connection, transaction.gate().schema().require("CH_ARCHIVE"), "ID_ = 0");
        if (counters.isEmpty() || !integrity.matchesLedger(counters)) {
            return false; // the integrity scan reports it
        }
        List<EndedCase> candidates = findCandidates(connection, due);
        int count = archive(connection, transaction, candidates);

        long from = (Long) counters.getFirst().value("MARKERS_FROM_");
        long until = Math.clamp(
                transaction.gate().appliedLeaves().watermark() - RETAINED_MARKERS, from, from + MARKERS_PER_RECORD);
        boolean markersDue = until == from + MARKERS_PER_RECORD;
        if (count == 0 && !markersDue) {
            return !candidates.isEmpty();
        }
        List<RowImage> markers = read(
                connection,
                transaction.gate().schema().require("CH_LEAF"),
                "LEAF_ >= ? and LEAF_ < ? and KIND_ <> 'deployment'",
                from,
                until);
        if (integrity.matchesLedger(markers)) {
            transaction.deleteMarkers(markers);
        } else if (count == 0) {
            return !candidates.isEmpty();
        } else {
            until = from;
        }
        Jdbc.update(
                connection,
                "update CH_ARCHIVE set RECORDS_ = ?, MARKERS_FROM_ = ? where ID_ = 0",
                (Long) counters.getFirst().value("RECORDS_") + 1,
                until);
        transaction.annotate(new BusinessTransition("cases-archived", clock.instant()).with("count", count));
        return true;
    }

    private List<EndedCase> findCandidates(Connection connection, Instant due) {
        return Jdbc.query(
                connection,
                "select NUMBER_, ROOT_ID_, ENDED_AT_ from CH_CASE c where ENDED_AT_ >= ? and ENDED_AT_ <= ?"
                        + OwnedRows.andCase(connection, "c.NUMBER_") + NOTHING_PENDING
                        + " and (ENDED_AT_ > ? or NUMBER_ > ?) order by ENDED_AT_, NUMBER_ limit ?",
                row -> new EndedCase(row.getString(1), row.getString(2), row.getLong(3)),
                position.endedAt(),
                due,
                position.endedAt(),
                position.number(),
                CASES_PER_RECORD);
    }

    /** @return the number of archived cases */
    private int archive(Connection connection, GateTransaction transaction, List<EndedCase> candidates)
            throws SQLException {
        if (candidates.isEmpty()) {
            return 0;
        }
        Object[] numbers = {candidates.stream().map(EndedCase::number).toArray(String[]::new)};
        Object[] roots = {candidates.stream().map(EndedCase::root).toArray(String[]::new)};
        Set<String> locked = new HashSet<>(Jdbc.strings(
                connection, "select NUMBER_ from CH_CASE where NUMBER_ = any(?) for update skip locked", numbers));
        locked.retainAll(Jdbc.strings(
                connection, "select NUMBER_ from CH_CASE c where NUMBER_ = any(?)" + NOTHING_PENDING, numbers));
        Map<Object, List<RowImage>> byOwner = new HashMap<>();
        for (CaseTable table : CaseTable.all()) {
            String owned = table.column() + " = any(?)";
            Object[] owners = table.byRoot() ? roots : numbers;

            for (RowImage row : read(connection, transaction.gate().schema().require(table.name()), owned, owners)) {
                byOwner.computeIfAbsent(row.value(table.column()), first -> new ArrayList<>())
                        .add(row);
            }
        }
        int count = 0;
        long recordBytes = 0;
        for (int i = 0; i < candidates.size() && recordBytes < TARGET_RECORD_BYTES; i++) {
            position = candidates.get(i);
            List<RowImage> rows = new ArrayList<>(byOwner.getOrDefault(position.number(), List.of()));
            rows.addAll(byOwner.getOrDefault(position.root(), List.of()));
            long bytes = rows.stream()
                    .mapToLong(row -> CanonicalRowCodec.encode(row.table(), row.values()).length)
                    .sum();
            if (locked.contains(position.number())
                    && bytes <= MAX_CASE_BYTES
                    && integrity.matchesLedger(rows)
                    && isComplete(transaction.gate().schema(), position, rows)) {
                transaction.archive(position.root(), rows);
                recordBytes += bytes;
                count++;
            }
        }
        return count;
    }

    /** Checks that no row was deleted from the tables whose key starts with the case. */
    private boolean isComplete(GatedSchema schema, EndedCase ended, List<RowImage> rows) {
        return CaseTable.all().stream().allMatch(owned -> {
            TableDefinition table = schema.require(owned.name());
            return table.key().getFirst() != table.indexOf(owned.column())
                    || integrity.countInLedger(table, owned.byRoot() ? ended.root() : ended.number())
                            == rows.stream().filter(row -> row.table() == table).count();
        });
    }

    static List<RowImage> read(Connection connection, TableDefinition table, String condition, Object... values) {
        String sql = "select " + table.allColumns() + " from " + table.name() + " where " + condition;
        return Jdbc.query(connection, sql, row -> RowImage.insert(table, table.readRow(row)), values);
    }
}
