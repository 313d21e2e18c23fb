package org.chancery.engine.h2;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.ibatis.datasource.unpooled.UnpooledDataSource;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.db.MVTable;
import org.h2.store.fs.FileUtils;
import org.h2.table.Table;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection pool for a node's H2 file. After a crash, the database is either empty or contains only complete
 * transactions, up to a few seconds before the crash. Thread-safe.
 */
public final class H2ConnectionPool extends HikariDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(H2ConnectionPool.class);

    /**
     * H2 settings. Times are in UTC. Writes are delayed, since only savepoints are trusted. The pool closes the
     * database, because the JVM shutdown hook would run too early. {@link CachingConnection} replaces H2's query cache. Compaction on close is disabled because of an H2 bug (ADR 0015).
     */
    private static final String SETTINGS =
            ";TIME ZONE=UTC;DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=5000;LOCK_TIMEOUT=10000;QUERY_CACHE_SIZE=0"
                    + ";MAX_COMPACT_TIME=0"
                    + ";DEFAULT_NULL_ORDERING=HIGH"; // same as PostgreSQL

    private static final Duration SAVEPOINT_INTERVAL = Duration.ofSeconds(15);
    private static final int CONNECTIONS = 24;

    private final H2Directory directory;
    private final JournaledPath.JournaledFile file;
    private final Connection first;
    private final H2WriterTracker writers = new H2WriterTracker();
    private final SavepointScheduler savepoints;

    private H2ConnectionPool(
            H2Directory directory, JournaledPath.JournaledFile file, Connection first, Duration interval)
            throws SQLException {
        super(config(directory.url() + SETTINGS, ""));
        this.directory = directory;
        this.file = file;
        this.first = first;
        this.savepoints = new SavepointScheduler(first, file, writers, interval);
    }

    /**
     * Opens the database in a directory. An untrusted or unreadable database is moved aside and replaced by an empty
     * one.
     *
     * @throws IllegalStateException if another process uses the database, or the directory is unusable
     */
    public static HikariDataSource open(Path directory) {
        return open(directory, SAVEPOINT_INTERVAL);
    }

    static H2ConnectionPool open(Path path, Duration savepointInterval) {
        H2Directory directory = new H2Directory(path);
        try {
            try {
                return open(directory, savepointInterval);
            } catch (SQLException e) {
                if (H2Directory.isInUse(e)) {
                    throw directory.inUseException(e);
                }
                directory.moveDamagedAside(e);
                return open(directory, savepointInterval);
            }
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("cannot prepare the database directory " + path, e);
        }
    }

    private static H2ConnectionPool open(H2Directory directory, Duration interval) throws IOException, SQLException {
        JournaledPath.JournaledFile file = directory.prepareForOpen();
        Connection first = null;
        try {
            first = connect(directory);
            return new H2ConnectionPool(directory, file, first, interval);
        } catch (SQLException | RuntimeException e) {
            try (file) {
                if (first != null) {
                    first.close();
                }
            }
            throw e;
        }
    }

    /** Creates an empty in-memory database that is discarded on close. */
    public static HikariDataSource inMemory() {
        return new HikariDataSource(config(
                "jdbc:h2:mem:scratch-" + UUID.randomUUID()
                        + ";TIME ZONE=UTC;QUERY_CACHE_SIZE=0;DEFAULT_NULL_ORDERING=HIGH",
                ""));
    }

    /** Creates a database that only this process can read, and only until it is closed. */
    public static HikariDataSource temporary(Path directory) {
        String url = "jdbc:h2:file:" + directory.toAbsolutePath().resolve("temporary") + ";CIPHER=AES" + SETTINGS;
        return new HikariDataSource(config(url, UUID.randomUUID() + " ")); // the file's password, then the user's
    }

    /** Deletes the directory of a {@link #temporary} database, if it exists. */
    public static void deleteTemporary(Path directory) {
        FileUtils.deleteRecursive(directory.toString(), true);
    }

    private static Connection connect(H2Directory directory) throws SQLException {
        return DriverManager.getConnection(directory.url() + SETTINGS, "sa", "");
    }

    private static HikariConfig config(String url, String password) {
        HikariConfig config = new HikariConfig();
        config.setDataSource(new UnpooledDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return new CachingConnection(url, "sa", password);
            }
        });
        config.setAutoCommit(false);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(2);
        config.setPoolName("database");
        return config;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return writers.track(super.getConnection());
    }

    /**
     * Counters that change with the database's content.
     *
     * @param schema changes with any definition
     * @param tables by name; each changes with the table's rows, also when a change commits
     */
    public record Versions(long schema, Map<String, Long> tables) {}

    /**
     * Returns the current versions, after reading the whole file. Do not interrupt the thread, which would close it.
     *
     * @return empty if another program has changed the file, which the counters would miss
     */
    public Optional<Versions> readVersions() throws SQLException {
        try {
            if (!file.isUnaltered()) {
                return Optional.empty();
            }
        } catch (IOException e) {
            throw new SQLException("cannot read the database file", e);
        }
        Database database = ((SessionLocal) first.unwrap(JdbcConnection.class).getSession()).getDatabase();
        long schema = database.getModificationMetaId();
        Map<String, Long> tables = new HashMap<>();
        for (Table table : database.getMainSchema().getAllTablesAndViews(null)) {
            if (table instanceof MVTable) { // not a view or a link
                tables.put(table.getName(), table.getMaxDataModificationId());
            }
        }
        return Optional.of(new Versions(schema, tables));
    }

    /** Sets whether a write to a full disk waits for space. By default it fails, which closes the database. */
    public void setWaitForSpace(boolean wait) {
        file.setWaitForSpace(wait);
    }

    SavepointScheduler savepoints() {
        return savepoints;
    }

    /** Closes the database, persisting all committed transactions. Idempotent. */
    @Override
    public synchronized void close() {
        if (isClosed()) {
            return; // another node may own the files by now
        }
        setWaitForSpace(false);
        savepoints.close();
        super.close();
        try (file) {
            shutDown();
            if (!file.wasReopened()) {
                directory.markClosed();
            }
        } catch (IOException | SQLException e) {
            LOG.warn("Cannot mark the database as cleanly closed; its last entries will be replayed", e);
        }
    }

    /** Shuts H2 down. The pool cannot abort H2 connections, so a leaked or late one would keep the file open. */
    private void shutDown() throws IOException, SQLException {
        first.close();
        if (directory.isInUse()) { // only if in use: reopening and closing an aborted file would make it look clean
            try (Connection last = connect(directory);
                    Statement statement = last.createStatement()) {
                statement.execute("shutdown");
            }
        }
    }
}
