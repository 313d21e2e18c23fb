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
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of a node to its H2 file. After a kill the file holds whole transactions only, all that were committed
 * some seconds before; or it is empty. Thread-safe.
 */
public final class H2Pool extends HikariDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(H2Pool.class);

    /**
     * UTC whatever the machine's zone is; writes go to the file seldom, since only save points are believed; the pool closes
     * the database, not the JVM's shutdown hook, which would run too early; the engine's few hundred statement texts are
     * parsed once per connection; the file is not compacted as it is closed, which H2 gets wrong (ADR 0015).
     */
    private static final String SETTINGS =
            ";TIME ZONE=UTC;DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=5000;LOCK_TIMEOUT=10000;QUERY_CACHE_SIZE=256"
                    + ";MAX_COMPACT_TIME=0"
                    + ";DEFAULT_NULL_ORDERING=HIGH"; // as PostgreSQL has it

    private static final Duration BETWEEN_SAVE_POINTS = Duration.ofSeconds(15);
    private static final int CONNECTIONS = 24;

    private final H2Folder folder;
    private final JournaledPath.Journaled file;
    private final Connection first;
    private final Writers writers = new Writers();
    private final SavePoints savePoints;

    private H2Pool(H2Folder folder, JournaledPath.Journaled file, Connection first, Duration each) throws SQLException {
        super(config(folder.url() + SETTINGS));
        this.folder = folder;
        this.file = file;
        this.first = first;
        this.savePoints = new SavePoints(first, file, writers, each);
    }

    /**
     * Opens the database in a folder. One that cannot be believed, or does not open, is moved aside, and an empty one is made.
     *
     * @throws IllegalStateException if another process has it, or the folder cannot be used
     */
    public static HikariDataSource open(Path folder) {
        return open(folder, BETWEEN_SAVE_POINTS);
    }

    static H2Pool open(Path path, Duration betweenSavePoints) {
        H2Folder folder = new H2Folder(path);
        try {
            try {
                return open(folder, betweenSavePoints);
            } catch (SQLException e) {
                if (H2Folder.isInUse(e)) {
                    throw folder.inUse(e);
                }
                folder.moveDamagedAside(e);
                return open(folder, betweenSavePoints);
            }
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("cannot prepare the database directory " + path, e);
        }
    }

    private static H2Pool open(H2Folder folder, Duration each) throws IOException, SQLException {
        JournaledPath.Journaled file = folder.take();
        Connection first = null;
        try {
            first = connect(folder);
            return new H2Pool(folder, file, first, each);
        } catch (SQLException | RuntimeException e) {
            try (file) {
                if (first != null) {
                    first.close();
                }
            }
            throw e;
        }
    }

    /** An empty database in memory, gone when it is closed. */
    public static HikariDataSource scratch() {
        return new HikariDataSource(config("jdbc:h2:mem:scratch-" + UUID.randomUUID()
                + ";TIME ZONE=UTC;QUERY_CACHE_SIZE=256;DEFAULT_NULL_ORDERING=HIGH"));
    }

    private static Connection connect(H2Folder folder) throws SQLException {
        return DriverManager.getConnection(folder.url() + SETTINGS, "sa", "");
    }

    private static HikariConfig config(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setUsername("sa");
        config.setPassword("");
        config.setAutoCommit(false);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(2);
        config.setPoolName("database");
        return config;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return writers.watch(super.getConnection());
    }

    SavePoints savePoints() {
        return savePoints;
    }

    /** The next opening finds all that was committed. Closing it again does nothing. */
    @Override
    public synchronized void close() {
        if (isClosed()) {
            return; // the files may be another node's by now
        }
        savePoints.close();
        super.close();
        try (file) {
            shutDown();
            if (!file.wasReopened()) {
                folder.closed();
            }
        } catch (IOException | SQLException e) {
            LOG.warn("Cannot mark the database as cleanly closed; its last entries will be replayed", e);
        }
    }

    /** The pool cannot abort a connection to H2: one that was kept, or borrowed at the last moment, keeps the file open. */
    private void shutDown() throws IOException, SQLException {
        first.close();
        if (folder
                .isInUse()) { // only then: a file that H2 gave up would look whole once it was opened and closed again
            try (Connection last = connect(folder);
                    Statement statement = last.createStatement()) {
                statement.execute("shutdown");
            }
        }
    }
}
