package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;

/**
 * Replaces the content of a database with the rows of the ledger state. The first leaf's marker is written last, so a
 * partly loaded database is treated as empty.
 */
final class RowLoad {

    private static final int PAGE = 1_000;
    private static final String MARKS = "CH_LEAF";

    /** Maximum number of tables loaded in parallel on H2, each with a pooled connection. */
    private static final int MOST_AT_ONCE = 8;

    private final DataSource database;
    private final Connection connection;
    private final Schema schema;
    private final LedgerState state;
    private final boolean inParts;

    /**
     * @param database a database that is not in use
     * @param connection a connection to it
     */
    RowLoad(DataSource database, Connection connection, Schema schema, LedgerState state) throws SQLException {
        this.database = database;
        this.connection = connection;
        this.schema = schema;
        this.state = state;
        // H2 holds its undo log in memory; PostgreSQL needs one transaction so that a rollback restores constraints
        this.inParts = !ForeignKeys.areTransactional(connection);
    }

    /**
     * Loads the rows. On failure, the database is left empty or unchanged.
     *
     * @return the number of rows
     */
    long load() throws SQLException {
        boolean whole = false;
        try (ForeignKeys lifted = ForeignKeys.lift(connection)) {
            try {
                long rows = replace();
                lifted.restore();
                connection.commit();
                whole = true;
                return rows;
            } finally {
                if (!whole) {
                    connection.rollback();
                    if (inParts) {
                        SchemaScripts.empty(connection, schema);
                    }
                }
            }
        }
    }

    private long replace() throws SQLException {
        SchemaScripts.delete(connection, schema);
        if (inParts) {
            connection.commit();
        }
        Map<Boolean, List<Table>> tables = state.tables().stream()
                .sorted(Comparator.comparingLong(state::count).reversed())
                .collect(Collectors.partitioningBy(table -> table.name().equals(MARKS)));
        if (inParts) {
            loadAtOnce(new ConcurrentLinkedQueue<>(tables.get(false)));
        } else {
            for (Table table : tables.get(false)) {
                load(connection, table);
            }
        }
        load(connection, tables.get(true).getFirst());
        return state.tables().stream().mapToLong(state::count).sum();
    }

    /** Uses dedicated threads that are never interrupted, because H2 would close its file. */
    private void loadAtOnce(Queue<Table> tables) throws SQLException {
        int threads = Math.min(MOST_AT_ONCE, Runtime.getRuntime().availableProcessors());
        List<CompletableFuture<Void>> ends = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> loadEach(tables),
                        task -> Thread.ofPlatform().daemon().name("row-load").start(task)))
                .limit(threads)
                .toList();
        try {
            CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            throw new SQLException("a table could not be loaded: " + e.getCause(), e);
        }
    }

    private void loadEach(Queue<Table> tables) {
        try (Connection own = database.getConnection()) {
            for (Table next = tables.poll(); next != null; next = tables.poll()) {
                load(own, next);
            }
        } catch (SQLException e) {
            tables.clear();
            throw new CompletionException(e);
        }
    }

    private void load(Connection connection, Table table) throws SQLException {
        String marks = String.join(", ", Collections.nCopies(table.columns().size(), "?"));
        List<LedgerState.Row> first = new ArrayList<>();
        try (PreparedStatement insert = connection.prepareStatement(
                "insert into " + table.name() + " (" + table.allColumns() + ") values (" + marks + ")")) {
            Optional<byte[]> after = Optional.empty();
            for (List<LedgerState.Row> page = state.next(table, after, PAGE);
                    !page.isEmpty();
                    page = state.next(table, after, PAGE)) {
                after = Optional.of(page.getLast().id());
                if (first.isEmpty()) {
                    first.add(page.getFirst());
                    page = page.subList(1, page.size());
                }
                insert(insert, table, page);
            }
            insert(insert, table, first);
        }
    }

    private void insert(PreparedStatement insert, Table table, List<LedgerState.Row> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        for (LedgerState.Row row : rows) {
            for (int i = 0; i < row.values().length; i++) {
                table.kind(i).bind(insert, i + 1, row.values()[i]);
            }
            insert.addBatch();
        }
        insert.executeBatch();
        if (inParts) {
            insert.getConnection().commit();
        }
    }
}
