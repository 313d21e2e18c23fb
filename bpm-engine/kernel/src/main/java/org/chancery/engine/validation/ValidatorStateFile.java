package org.chancery.engine.validation;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.sqlite.SQLiteConfig;

/**
 * A key-value file in SQLite. Changes are kept only by {@link #commit}. Not thread-safe.
 *
 * <p>The checker turns some exceptions into findings. A failure is therefore remembered, and every later call repeats it,
 * so that a broken disk never makes a record look invalid.
 */
final class ValidatorStateFile implements AutoCloseable {

    private final Path file;
    private final Connection connection;
    private final PreparedStatement select;
    private final PreparedStatement upsert;
    private Optional<LedgerException> failure = Optional.empty();

    private interface Operation<T> {
        T run() throws SQLException;
    }

    ValidatorStateFile(Path file) {
        this.file = file;
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL); // lost transactions are replayed
        config.setGetGeneratedKeys(false);
        connection = run(() -> config.createConnection("jdbc:sqlite:" + file.toUri()));
        execute("create table if not exists STATE (NAME_ text primary key, VALUE_ blob not null) strict");
        run(() -> {
            connection.setAutoCommit(false);
            return connection;
        });
        select = run(() -> connection.prepareStatement("select VALUE_ from STATE where NAME_ = ?"));
        upsert = run(() -> connection.prepareStatement("insert or replace into STATE values (?, ?)"));
    }

    Optional<byte[]> get(String name) {
        return run(() -> {
            select.setString(1, name);
            try (ResultSet row = select.executeQuery()) {
                return row.next()
                        ? Optional.of(Objects.requireNonNullElse(row.getBytes(1), new byte[0]))
                        : Optional.empty();
            }
        });
    }

    boolean contains(String name) {
        return get(name).isPresent();
    }

    void put(String name, byte[] value) {
        run(() -> {
            upsert.setString(1, name);
            upsert.setBytes(2, value);
            return upsert.executeUpdate();
        });
    }

    void add(String name) {
        put(name, new byte[0]);
    }

    void clear() {
        execute("delete from STATE");
        commit();
    }

    void commit() {
        run(() -> {
            connection.commit();
            return connection;
        });
    }

    void rollback() {
        run(() -> {
            connection.rollback();
            return connection;
        });
    }

    /** Remembers a failure of something else on which the state depends, and returns it. */
    LedgerException fail(Exception cause) {
        failure = failure.or(() -> Optional.of(new LedgerException.Unavailable(
                "The validator's state in " + file + " cannot be used: " + cause
                        + ". Nothing is lost: move that directory away and restart, and it is rebuilt",
                cause)));
        return failure.orElseThrow();
    }

    void requireHealthy() {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private void execute(String sql) {
        run(() -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    private <T> T run(Operation<T> operation) {
        requireHealthy();
        try {
            return operation.run();
        } catch (SQLException e) {
            throw fail(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw fail(e);
        }
    }
}
