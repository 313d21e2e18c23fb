package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageApplier;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * The changes made so far by one database transaction. Obtain it from a gated connection with
 * {@code connection.unwrap(GateTransaction.class)}; it is valid until the transaction ends.
 */
public final class GateTransaction {

    private static final long NOT_STARTED = -1;
    private static final String UNIQUE_VIOLATION = "23505";

    private final List<RowImage> images = new ArrayList<>();
    private final List<RowImage> locks = new ArrayList<>();
    private final List<BusinessTransition> transitions = new ArrayList<>();
    private final List<RestoredCase> restored = new ArrayList<>();
    private final Map<String, List<RowImage>> archived = new LinkedHashMap<>();
    private final Map<String, List<RowImage>> history = new LinkedHashMap<>();
    private final Map<Object, Object> results = new HashMap<>();
    private final Connection database;
    private final CommitGate gate;
    private long epoch = NOT_STARTED;
    private long quorumNanos;
    private final Map<String, Mapping> mappings = new HashMap<>();

    /**
     * The origin of a computed variable.
     *
     * @param kind input, output, result, in or out
     * @param calledProcess for {@code out}, the process instance that it reads; otherwise {@code null}
     */
    public record Mapping(String kind, String calledProcess) {}

    private record RestoredCase(String root, String number, List<RowImage> rows, boolean verified) {}

    /** @param database the ungated connection */
    GateTransaction(Connection database, CommitGate gate) {
        this.database = database;
        this.gate = gate;
    }

    /** Returns the transaction of a connection; empty if the connection is not gated. */
    public static Optional<GateTransaction> of(Connection connection) {
        try {
            return connection.isWrapperFor(GateTransaction.class)
                    ? Optional.of(connection.unwrap(GateTransaction.class))
                    : Optional.empty();
        } catch (SQLException e) {
            throw new IllegalStateException("the connection is closed", e);
        }
    }

    /**
     * Returns the result of a query, which is reused until this transaction writes or locks a row. Only then may a
     * caller rely on seeing what other transactions have committed.
     *
     * @param key identifies the query and its parameters
     * @param query must return an immutable result
     */
    @SuppressWarnings("unchecked")
    public <T> T cached(Object key, Supplier<T> query) {
        T result = (T) results.get(key);
        if (result == null) {
            result = query.get();
            results.put(key, result);
        }
        return result;
    }

    /** Called for each statement that writes or locks. */
    void discardCachedResults() {
        results.clear();
    }

    public CommitGate gate() {
        return gate;
    }

    /**
     * Inserts the rows of an archived case, also on a standby. If the transaction changes the case, they are
     * recorded and committed with it. Otherwise no other transaction ever sees them.
     *
     * @return false, with nothing inserted, if one of the rows exists
     */
    public boolean restore(String root, String number, List<RowImage> rows) throws SQLException {
        Savepoint before = database.setSavepoint();
        try {
            apply(rows);
        } catch (SQLException e) {
            if (!UNIQUE_VIOLATION.equals(e.getSQLState())) {
                throw e;
            }
            database.rollback(before);
            return false;
        }
        restored.add(new RestoredCase(root, number, rows, gate.projection().isVerified()));
        return true;
    }

    /** Deletes the rows of a case, which the caller has locked, and stores them in the record. */
    public void archive(String root, List<RowImage> rows) throws SQLException {
        apply(deletions(rows));
        archived.put(root, rows);
    }

    /** Deletes leaf markers, which SQL statements may not change. */
    public void deleteMarkers(List<RowImage> markers) throws SQLException {
        apply(deletions(markers));
        images.addAll(deletions(markers));
    }

    private void apply(List<RowImage> changes) throws SQLException {
        discardCachedResults();
        try (RowImageApplier applier = new RowImageApplier(database)) {
            for (RowImage change : changes) {
                if (applier.apply(change) != 1) {
                    throw new SQLException(
                            "A locked row vanished from " + change.table().name());
                }
            }
        }
    }

    /** Adds a change of Operaton's history to the record, without writing it to the database. */
    public void recordHistory(String root, RowImage image) {
        history.computeIfAbsent(root, first -> new ArrayList<>()).add(image);
    }

    List<RowImage> restored() {
        return restored.stream().flatMap(one -> one.rows().stream()).toList();
    }

    /** Returns whether an edited projection may have supplied an outdated version of a restored case. */
    boolean hasUnverifiedCase() {
        return restored.stream().anyMatch(one -> !one.verified());
    }

    /** Deletes the restored cases that this transaction has only read. */
    void releaseUnchangedCases() throws SQLException {
        for (RestoredCase one : List.copyOf(restored)) {
            if (!isChanged(one)) {
                release(one.root());
            }
        }
    }

    /** Undoes {@link #restore}. */
    public void release(String root) throws SQLException {
        RestoredCase found = restored.stream()
                .filter(one -> one.root().equals(root))
                .findFirst()
                .orElseThrow();
        apply(deletions(found.rows()));
        Set<String> released = identify(found.rows().stream());
        locks.removeIf(lock -> released.contains(identify(lock)));
        restored.remove(found);
    }

    private boolean isChanged(RestoredCase one) {
        Set<Object> ids = new HashSet<>(List.of(one.root(), one.number()));
        one.rows().forEach(row -> ids.add(row.key()[0]));
        return transitions.stream().anyMatch(transition -> transition.root().equals(Optional.of(one.root())))
                || images.stream()
                        .anyMatch(image -> ids.contains(image.key()[0])
                                || Stream.of(image.values()).anyMatch(ids::contains));
    }

    private static List<RowImage> deletions(List<RowImage> rows) {
        return rows.stream().map(row -> RowImage.delete(row.table(), row.key())).toList();
    }

    Map<String, List<RowImage>> archived() {
        return archived;
    }

    Map<String, List<RowImage>> history() {
        return history;
    }

    /** Returns the mappings that have been evaluated but whose variables are not yet set, by variable name. */
    public Map<String, Mapping> mappings() {
        return mappings;
    }

    /** Adds a business transition to the record of this transaction. */
    public void annotate(BusinessTransition transition) {
        transitions.add(transition);
    }

    /** Returns the most recent transition. */
    public Optional<BusinessTransition> lastTransition() {
        return transitions.isEmpty() ? Optional.empty() : Optional.of(transitions.getLast());
    }

    /** Captures the epoch of this transaction's reads and writes at its first statement. */
    void begin(long current) {
        if (epoch == NOT_STARTED) {
            epoch = current;
        }
    }

    /** Sets the time until its record was committed by a quorum or rejected. */
    void setQuorumNanos(long nanos) {
        quorumNanos = nanos;
    }

    /** Returns the quorum wait in nanoseconds; 0 if no record was proposed. */
    long quorumNanos() {
        return quorumNanos;
    }

    long epoch() {
        return epoch;
    }

    List<RowImage> images() {
        return images;
    }

    /** The rows that queries have locked. They are collected only on a shared ledger. */
    List<RowImage> locks() {
        return locks;
    }

    /**
     * Adds the rows that were only locked to the images. Organisations do not share a database, so its record is how one
     * transaction excludes another.
     */
    void recordLocks() {
        if (!locks.isEmpty()) {
            Set<String> recorded = identify(
                    Stream.concat(images.stream(), archived.values().stream().flatMap(List::stream)));
            images.addAll(
                    0,
                    locks.stream().filter(lock -> recorded.add(identify(lock))).toList());
        }
    }

    private static Set<String> identify(Stream<RowImage> rows) {
        return rows.map(GateTransaction::identify).collect(Collectors.toCollection(HashSet::new));
    }

    private static String identify(RowImage row) {
        return row.table().name() + " " + row.table().formatKey(row.key());
    }

    List<BusinessTransition> transitions() {
        return transitions;
    }

    boolean hasChanges() {
        return !images.isEmpty() || !archived.isEmpty() || !history.isEmpty();
    }

    boolean changesModels() {
        return images.stream().anyMatch(image -> image.table().name().startsWith("ACT_RE_"));
    }

    /** Returns whether a rollback would undo anything. */
    boolean hasWritten() {
        return hasChanges() || !restored.isEmpty();
    }

    void clear() {
        images.clear();
        locks.clear();
        restored.clear();
        archived.clear();
        history.clear();
        results.clear();
        transitions.clear();
        mappings.clear();
        epoch = NOT_STARTED;
        quorumNanos = 0;
    }

    /**
     * Like {@link Jdbc#query}, for a query that one command repeats; see {@link #cached}. The same SQL must
     * always be used with the same reader.
     */
    public static <T> List<T> cachedQuery(Connection connection, String sql, Jdbc.RowReader<T> row, String value) {
        Supplier<List<T>> query = () -> Collections.unmodifiableList(Jdbc.query(connection, sql, row, value));
        return of(connection)
                .map(transaction -> transaction.cached(Arrays.asList(sql, value), query))
                .orElseGet(query);
    }
}
