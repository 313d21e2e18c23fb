package org.chancery.features.city.twin.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/** A single SQLite connection with a transaction that is always open. Not thread-safe. */
final class SqliteDatabase implements AutoCloseable {

    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    @FunctionalInterface
    interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    /**
     * Opens the file in an owner-only directory, because it holds plaintext that the ledger encrypts with the group
     * key.
     */
    SqliteDatabase(Path file) {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        // Data lost in a power failure is replayed from the ledger.
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        config.setCacheSize(-16 * 1024);
        config.setGetGeneratedKeys(false);
        try {
            Path directory = Files.createDirectories(file.getParent());
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
            connection = config.createConnection("jdbc:sqlite:" + file.toUri());
            connection.setAutoCommit(false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    static void delete(Path file) {
        try {
            for (String suffix : List.of("-wal", "-shm", "")) {
                Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void executeScript(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    void update(String sql, Object... values) {
        try {
            prepare(sql, values).executeUpdate();
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    <T> List<T> query(String sql, RowMapper<T> mapper, Object... values) {
        try (ResultSet rows = prepare(sql, values).executeQuery()) {
            List<T> results = new ArrayList<>();
            while (rows.next()) {
                results.add(read(mapper, rows));
            }
            return results;
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    <T> Optional<T> queryFirst(String sql, RowMapper<T> mapper, Object... values) {
        return query(sql, mapper, values).stream().findFirst();
    }

    private static <T> T read(RowMapper<T> mapper, ResultSet row) throws SQLException {
        try {
            return mapper.read(row);
        } catch (RuntimeException e) {
            throw new TwinHistoryStore.CorruptedException(e);
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    void commit() {
        try {
            connection.commit();
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    /** Distinguishes corruption (a missing table, an invalid page) from transient errors (a full disk, a lock). */
    private static RuntimeException translate(SQLException e) {
        return switch (SQLiteErrorCode.getErrorCode(e.getErrorCode())) {
            case SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_ERROR, SQLITE_CONSTRAINT ->
                new TwinHistoryStore.CorruptedException(e);
            default -> new TwinHistoryStore.UnavailableException(e);
        };
    }

    /** Closes the connection, discarding uncommitted changes. */
    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw translate(e);
        }
    }
}
