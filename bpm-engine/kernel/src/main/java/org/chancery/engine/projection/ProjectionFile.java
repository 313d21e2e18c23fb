package org.chancery.engine.projection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.projection.CaseProjection.LeafChanges;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.spi.sql.ProjectionQuery;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;

/**
 * An open projection database. Each batch of leaves is one transaction, which also stores the position and a hash of
 * all rows, authenticated with the group key. After a failed write, close it and open it again. Thread-safe.
 */
final class ProjectionFile implements AutoCloseable {

    private static final int MAX_IDLE_READERS = 4;
    private static final long MAX_IDLE_WAL_BYTES = 4L << 20;

    /** Thrown if the file does not hold what this node has written. */
    static final class AlteredException extends SQLException {
        AlteredException(String problem) {
            super(problem);
        }
    }

    private record Position(long size, RowSetHash hash) {}

    private final Ledger ledger;
    private final Optional<Path> path;
    private final Connection writer;
    private final Queue<Connection> idleReaders = new ConcurrentLinkedQueue<>();
    private final Map<String, ProjectionTable> tables = new HashMap<>();
    private final RowSetHash hash;
    private final long dataVersion;
    private final Object fileKey;

    private volatile long size;
    private volatile long archiveRecords;
    private volatile boolean closed;

    /** True while this connection holds SQLite's write lock on a file that it found unchanged. */
    private volatile boolean writing;

    /** @param path empty for a database in memory */
    ProjectionFile(Ledger ledger, Optional<Path> path) throws SQLException {
        this.ledger = ledger;
        this.path = path;
        this.writer = connect();
        try {
            writer.setAutoCommit(false);
            if (readSchema(writer).isEmpty()) {
                createSchema(writer);
            } else {
                createFeatureTables(writer);
            }
            requireExpectedSchema(writer);
            try (Statement statement = writer.createStatement();
                    ResultSet names = statement.executeQuery(
                            "select name, sql from sqlite_schema where type = 'table' and name <> 'POSITION'")) {
                while (names.next()) {
                    if (!names.getString(2).endsWith("strict")) { // the hash does not cover the type of a value
                        throw new IllegalStateException("declare " + names.getString(1) + " strict in projection.sql");
                    }
                    tables.put(names.getString(1), new ProjectionTable(writer, names.getString(1)));
                }
            }
            Position position = readPosition(writer);
            hash = position.hash();
            dataVersion = number("pragma data_version");
            fileKey = readFileKey();
            commit(position.size());
        } catch (SQLException | RuntimeException e) {
            writer.close();
            throw e;
        }
    }

    private Connection connect() throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL); // lost transactions are projected again
        config.setPragma(SQLiteConfig.Pragma.JOURNAL_SIZE_LIMIT, Long.toString(MAX_IDLE_WAL_BYTES));
        config.enableCaseSensitiveLike(true);
        config.setGetGeneratedKeys(false);
        Connection connection = config.createConnection(
                "jdbc:sqlite:" + path.map(file -> file.toUri().toString()).orElse(":memory:"));
        Function.create(
                connection,
                "lower",
                new Function() { // the built-in function knows only ASCII
                    @Override
                    protected void xFunc() throws SQLException {
                        result(value_text(0).toLowerCase(Locale.ROOT));
                    }
                });
        return connection;
    }

    private static void createSchema(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String module : SchemaModules.builtIn()) {
                for (String sql : SchemaModules.projectionStatements(module)) {
                    statement.execute(sql);
                }
            }
            statement.execute("create table POSITION (ID_ integer primary key, SIZE_ integer, HASH_ blob)");
        }
        createFeatureTables(connection);
    }

    /** A newly listed feature has no rows yet. If someone dropped a table with rows, the hash reveals it. */
    private static void createFeatureTables(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String feature : SchemaModules.features()) {
                if (EngineModules.isListed(feature)) {
                    for (String sql : SchemaModules.projectionStatements(feature)) {
                        statement.execute(sql.replaceFirst("(?i)^create (table|(unique )?index)", "$0 if not exists"));
                    }
                }
            }
        }
    }

    /** The hash covers only values, so it would miss renamed columns, views and triggers. */
    private static void requireExpectedSchema(Connection connection) throws SQLException {
        try (Connection fresh = new SQLiteConfig().createConnection("jdbc:sqlite::memory:")) {
            createSchema(fresh);
            if (!readSchema(connection).equals(readSchema(fresh))) {
                throw new AlteredException("its tables were altered, or belong to another release");
            }
        }
    }

    private static List<String> readSchema(Connection connection) throws SQLException {
        List<String> definitions = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select sql from sqlite_schema order by name")) {
            while (rows.next()) {
                definitions.add(rows.getString(1));
            }
        }
        return definitions;
    }

    private Position readPosition(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select SIZE_, HASH_ from POSITION")) {
            if (!row.next()) {
                return new Position(0, new RowSetHash());
            }
            long leaves = row.getLong(1);
            if (leaves < 1 || leaves > ledger.head().size()) {
                throw new AlteredException("it is ahead of the ledger");
            }
            if (row.getBytes(2) == null) {
                throw new AlteredException("its hash is missing");
            }
            ByteBuffer plain = ByteBuffer.wrap(
                    ledger.cipher().decrypt(ledger.leaf(leaves - 1).id(), row.getBytes(2)));
            if (plain.remaining() != RowSetHash.LENGTH) {
                throw new AlteredException("its position is not valid");
            }
            return new Position(leaves, RowSetHash.of(plain.array()));
        } catch (LedgerException.Unreadable e) {
            throw new AlteredException("it belongs to another ledger");
        }
    }

    /** Returns the number of projected leaves. */
    long size() {
        return size;
    }

    /** Returns the number of projected archive records. */
    long archiveRecords() {
        return archiveRecords;
    }

    /** Projects the leaves up to the target size in one transaction. */
    synchronized void advanceTo(long target, LongFunction<Optional<LeafChanges>> source) throws SQLException {
        requireUnchanged();
        if (target > size) {
            try (Statement statement = writer.createStatement()) {
                statement.execute("delete from POSITION"); // takes the write lock, or fails if the file has changed
                writing = true;
                write(target, source);
            } finally {
                writing = false;
            }
        }
        commit(Math.max(size, target));
    }

    private void write(long target, LongFunction<Optional<LeafChanges>> source) throws SQLException {
        for (long leaf = size; leaf < target; leaf++) {
            Optional<LeafChanges> changes = source.apply(leaf);
            if (changes.isPresent()) {
                apply(leaf, changes.get());
            }
        }
        for (ProjectionTable table : tables.values()) {
            table.flush(hash);
        }
        try (PreparedStatement insert = writer.prepareStatement("insert into POSITION values (0, ?, ?)")) {
            insert.setLong(1, target);
            insert.setBytes(2, ledger.cipher().encrypt(ledger.leaf(target - 1).id(), hash.bytes()));
            insert.executeUpdate();
        }
    }

    private void apply(long leaf, LeafChanges changes) throws SQLException {
        for (RowImage image : changes.images()) {
            ProjectionTable table = tables.get(image.table().name());
            if (table != null) {
                table.apply(image);
            }
        }
        for (String root : changes.historyRoots()) {
            tables.get("HISTORY_LEAF").put(leaf, root);
        }
        for (String root : changes.archivedRoots()) {
            tables.get("ARCHIVED_CASE").put(root, leaf);
        }
    }

    private void commit(long newSize) throws SQLException {
        long records = number("select coalesce(max(RECORDS_), 0) from CH_ARCHIVE");
        writer.commit();
        archiveRecords = records;
        size = newSize;
    }

    /** Detects at once if the file was deleted, replaced, or written through SQLite by another program. */
    private void requireUnchanged() throws SQLException {
        if (!Objects.equals(fileKey, readFileKey())) {
            throw new AlteredException("it was deleted or replaced");
        }
        if (number("pragma data_version") != dataVersion) {
            throw new AlteredException("another program has changed it");
        }
    }

    synchronized boolean isUnchanged() {
        try {
            requireUnchanged();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private Object readFileKey() {
        try {
            return path.isEmpty()
                    ? null
                    : Files.readAttributes(path.get(), BasicFileAttributes.class)
                            .fileKey();
        } catch (IOException missing) {
            return missing;
        }
    }

    private long number(String sql) throws SQLException {
        try (Statement statement = writer.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    /**
     * Compares all rows with the authenticated hash, and all indexes with their tables. It does not block writes.
     *
     * @param afterRow called after each row
     */
    void verify(Runnable afterRow) throws SQLException {
        try (Connection snapshot = connect();
                Statement statement = snapshot.createStatement()) {
            snapshot.setAutoCommit(false);
            requireExpectedSchema(snapshot);
            Position position = readPosition(snapshot);
            RowSetHash actual = new RowSetHash();
            for (Map.Entry<String, ProjectionTable> table : tables.entrySet()) {
                table.getValue().hashRows(snapshot, actual, afterRow);
                try (ResultSet check = statement.executeQuery("pragma integrity_check(" + table.getKey() + ")")) {
                    if (!check.next() || !check.getString(1).equals("ok")) {
                        throw new AlteredException("its table " + table.getKey() + " is damaged");
                    }
                }
            }
            if (!actual.equals(position.hash())) {
                throw new AlteredException("its rows do not match the ledger");
            }
        }
    }

    /** For a database in memory, the caller must exclude all other calls. */
    <T> T read(ProjectionQuery<T> query) throws SQLException {
        if (path.isEmpty()) {
            return query.run(writer);
        }
        Connection reader = idleReaders.poll();
        if (reader == null) {
            reader = connect();
        }
        try {
            if (closed) { // the path may name a new, incomplete file
                throw new SQLException("the projection was closed");
            }
            T result = query.run(reader);
            if (!writing) { // so a reader rarely waits for a batch
                confirmUnchanged();
            }
            return result;
        } finally {
            idleReaders.add(reader);
            closeIdleReaders();
        }
    }

    private synchronized void confirmUnchanged() throws SQLException {
        requireUnchanged();
        writer.rollback(); // ends the snapshot, which would hide later changes
    }

    private void closeIdleReaders() throws SQLException {
        while (idleReaders.size() > (closed ? 0 : MAX_IDLE_READERS)) {
            Connection idle = idleReaders.poll();
            if (idle != null) {
                idle.close();
            }
        }
    }

    @Override
    public synchronized void close() throws SQLException {
        closed = true;
        try (writer) {
            closeIdleReaders();
        }
    }
}
