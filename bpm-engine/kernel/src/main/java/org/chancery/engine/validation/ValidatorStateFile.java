package org.chancery.engine.validation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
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

    /** Most rows are deleted soon, and then never reach the file. */
    private static final long MAX_BUFFERED_BYTES = 16L << 20;

    private static final int ENTRY_BYTES = 100;

    /** The values that were read or changed lately; empty for a missing one. */
    private final Map<String, Optional<byte[]>> buffer = new HashMap<>();
    /** For each changed value, whether the file may have an older one. */
    private final Map<String, Boolean> changed = new HashMap<>();

    private long bufferedBytes;

    private final Path file;
    private final Connection connection;
    private final PreparedStatement select;
    private final PreparedStatement upsert;
    private final PreparedStatement delete;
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
        execute("create table if not exists STATE (NAME_ blob primary key, VALUE_ blob not null) strict");
        run(() -> {
            connection.setAutoCommit(false);
            return connection;
        });
        select = run(() -> connection.prepareStatement("select VALUE_ from STATE where NAME_ = ?"));
        upsert = run(() -> connection.prepareStatement("insert or replace into STATE values (?, ?)"));
        delete = run(() -> connection.prepareStatement("delete from STATE where NAME_ = ?"));
    }

    Optional<byte[]> get(String name) {
        requireHealthy();
        Optional<byte[]> value = buffer.get(name);
        if (value == null) {
            value = read(name);
            addToBuffer(name, value);
        }
        return value;
    }

    /** Returns 0 for a missing value. */
    long getLong(String name) {
        return get(name).map(value -> ByteBuffer.wrap(value).getLong()).orElse(0L);
    }

    private Optional<byte[]> read(String name) {
        return run(() -> {
            select.setBytes(1, name.getBytes(StandardCharsets.UTF_8));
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
        change(name, Optional.of(value));
    }

    void putLong(String name, long value) {
        put(name, ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    void remove(String name) {
        change(name, Optional.empty());
    }

    private void change(String name, Optional<byte[]> value) {
        changed.putIfAbsent(name, !Optional.empty().equals(buffer.get(name)));
        addToBuffer(name, value);
    }

    private void addToBuffer(String name, Optional<byte[]> value) {
        buffer.put(name, value);
        bufferedBytes +=
                ENTRY_BYTES + name.length() + value.map(bytes -> bytes.length).orElse(0);
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            flush();
            discardBuffer();
        }
    }

    private void flush() {
        run(() -> {
            for (Map.Entry<String, Boolean> entry : changed.entrySet()) {
                Optional<byte[]> value = buffer.get(entry.getKey());
                byte[] name = entry.getKey().getBytes(StandardCharsets.UTF_8);
                if (value.isPresent()) {
                    upsert.setBytes(1, name);
                    upsert.setBytes(2, value.get());
                    upsert.executeUpdate();
                } else if (entry.getValue()) {
                    delete.setBytes(1, name);
                    delete.executeUpdate();
                }
            }
            return connection;
        });
        changed.clear();
    }

    private void discardBuffer() {
        buffer.clear();
        changed.clear();
        bufferedBytes = 0;
    }

    void add(String name) {
        put(name, new byte[0]);
    }

    void clear() {
        discardBuffer();
        execute("delete from STATE");
        commit();
    }

    void commit() {
        flush();
        run(() -> {
            connection.commit();
            return connection;
        });
    }

    void rollback() {
        discardBuffer();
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
