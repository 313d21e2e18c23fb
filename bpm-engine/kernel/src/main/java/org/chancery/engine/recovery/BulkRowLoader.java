package org.chancery.engine.recovery;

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
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * Replaces the content of a database with the rows of the ledger state. The first leaf's marker is written last, so a
 * partly loaded database is treated as empty.
 */
final class BulkRowLoader {

    private static final int PAGE_SIZE = 1_000;
    private static final String MARKER_TABLE = "CH_LEAF";

    /** Maximum number of tables loaded in parallel on H2, each with a pooled connection. */
    private static final int MAX_THREADS = 8;

    private final DataSource database;
    private final Connection connection;
    private final GatedSchema schema;
    private final LedgerStateStore state;
    private final boolean commitPerPage;

    /**
     * @param database a database that is not in use
     * @param connection a connection to it
     */
    BulkRowLoader(DataSource database, Connection connection, GatedSchema schema, LedgerStateStore state)
            throws SQLException {
        this.database = database;
        this.connection = connection;
        this.schema = schema;
        this.state = state;
        // H2 holds its undo log in memory; PostgreSQL needs one transaction so that a rollback restores constraints
        this.commitPerPage = !ForeignKeySuspension.isTransactional(connection);
    }

    /**
     * Loads the rows. On failure, the database is left empty or unchanged.
     *
     * @return the number of rows
     */
    long load() throws SQLException {
        boolean complete = false;
        try (ForeignKeySuspension suspension = ForeignKeySuspension.suspend(connection)) {
            try {
                long rows = replace();
                suspension.restore();
                connection.commit();
                complete = true;
                return rows;
            } finally {
                if (!complete) {
                    connection.rollback();
                    if (commitPerPage) {
                        SchemaInstaller.clear(connection, schema);
                    }
                }
            }
        }
    }

    private long replace() throws SQLException {
        SchemaInstaller.deleteAllRows(connection, schema);
        if (commitPerPage) {
            connection.commit();
        }
        Map<Boolean, List<TableDefinition>> tables = state.tables().stream()
                .sorted(Comparator.comparingLong(state::count).reversed())
                .collect(Collectors.partitioningBy(table -> table.name().equals(MARKER_TABLE)));
        if (commitPerPage) {
            loadInParallel(new ConcurrentLinkedQueue<>(tables.get(false)));
        } else {
            for (TableDefinition table : tables.get(false)) {
                load(connection, table);
            }
        }
        load(connection, tables.get(true).getFirst());
        return state.tables().stream().mapToLong(state::count).sum();
    }

    /** Uses dedicated threads that are never interrupted, because H2 would close its file. */
    private void loadInParallel(Queue<TableDefinition> tables) throws SQLException {
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        List<CompletableFuture<Void>> workers = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> drain(tables),
                        task -> DaemonThreads.named("row-load").start(task)))
                .limit(threads)
                .toList();
        try {
            CompletableFuture.allOf(workers.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            throw new SQLException("a table could not be loaded: " + e.getCause(), e);
        }
    }

    private void drain(Queue<TableDefinition> tables) {
        try (Connection workerConnection = database.getConnection()) {
            for (TableDefinition next = tables.poll(); next != null; next = tables.poll()) {
                load(workerConnection, next);
            }
        } catch (SQLException e) {
            tables.clear();
            throw new CompletionException(e);
        }
    }

    private void load(Connection connection, TableDefinition table) throws SQLException {
        String placeholders =
                String.join(", ", Collections.nCopies(table.columns().size(), "?"));
        List<LedgerStateStore.Row> first = new ArrayList<>();
        try (PreparedStatement insert = connection.prepareStatement(
                "insert into " + table.name() + " (" + table.allColumns() + ") values (" + placeholders + ")")) {
            Optional<byte[]> after = Optional.empty();
            for (List<LedgerStateStore.Row> page = state.readPage(table, after, PAGE_SIZE);
                    !page.isEmpty();
                    page = state.readPage(table, after, PAGE_SIZE)) {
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

    private void insert(PreparedStatement insert, TableDefinition table, List<LedgerStateStore.Row> rows)
            throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        for (LedgerStateStore.Row row : rows) {
            for (int i = 0; i < row.values().length; i++) {
                table.kind(i).bind(insert, i + 1, row.values()[i]);
            }
            insert.addBatch();
        }
        insert.executeBatch();
        if (commitPerPage) {
            insert.getConnection().commit();
        }
    }
}
