package org.chancery.engine.spi.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.LedgerException;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL with positional parameters: strings, longs, {@link Instant} (as epoch milliseconds), bytes and empty
 * optionals.
 */
public final class Jdbc {

    /** The SQL states of a deadlock and a lock timeout, on H2 and on PostgreSQL. A retry may succeed. */
    private static final Set<String> LOCK_CONFLICTS = Set.of("40001", "HYT00", "40P01", "55P03");

    /** Reads one row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Jdbc() {}

    public static int update(Connection connection, String sql, @Nullable Object... values) {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    /** On a shared ledger, leaves out a row that cannot be read; see {@link UnreadableRowHandler}. */
    public static <T> List<T> query(Connection connection, String sql, RowReader<T> row, @Nullable Object... values) {
        try (PreparedStatement statement = prepare(connection, sql, values);
                ResultSet resultSet = statement.executeQuery()) {
            List<T> rows = new ArrayList<>();
            while (resultSet.next()) {
                try {
                    rows.add(row.read(resultSet));
                } catch (RuntimeException failure) {
                    if (!isCausedByRow(failure)) {
                        throw failure;
                    }
                    UnreadableRowHandler.INSTANCE.onUnreadableRow(connection, failure);
                }
            }
            return rows;
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    private static boolean isCausedByRow(RuntimeException failure) {
        return failure instanceof EngineException.Failed
                ? !(failure.getCause() instanceof SQLException)
                : !(failure instanceof EngineException || failure instanceof LedgerException);
    }

    /** Returns the first row of the result, if any. */
    public static <T> Optional<T> first(
            Connection connection, String sql, RowReader<T> row, @Nullable Object... values) {
        return query(connection, sql, row, values).stream().findFirst();
    }

    /** Returns the first column of each row. */
    public static List<String> strings(Connection connection, String sql, @Nullable Object... values) {
        return query(connection, sql, row -> row.getString(1), values);
    }

    /** Returns the result of a query that always yields one number, such as a count. */
    public static long number(Connection connection, String sql, @Nullable Object... values) {
        return query(connection, sql, row -> row.getLong(1), values).getFirst();
    }

    public static boolean exists(Connection connection, String sql, @Nullable Object... values) {
        return !query(connection, sql, row -> true, values).isEmpty();
    }

    /** Returns the parameter markers for an {@code in} list, without parentheses. */
    public static String placeholders(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    /** Translates an SQL exception, preserving the commit gate's reason if the gate rejected the statement. */
    public static EngineException translate(SQLException e) {
        if (LOCK_CONFLICTS.contains(String.valueOf(e.getSQLState()))) {
            return new EngineException.NotCurrent(e);
        }
        return CommitRejectedException.findReason(e)
                .or(() -> DatabaseOutageClassifier.classify(e))
                .orElseGet(() -> new EngineException.Failed(String.valueOf(e.getMessage()), e));
    }

    public static Optional<Instant> instant(ResultSet row, String column) throws SQLException {
        long millis = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /** Binds the values, for callers that translate SQL errors themselves. */
    public static PreparedStatement prepare(Connection connection, String sql, @Nullable Object... values)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            for (int i = 0; i < values.length; i++) {
                bind(statement, i + 1, values[i] instanceof Optional<?> optional ? optional.orElse(null) : values[i]);
            }
            return statement;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    private static void bind(PreparedStatement statement, int position, @Nullable Object value) throws SQLException {
        switch (value) {
            case null -> statement.setNull(position, Types.BIGINT); // only time columns are nullable
            case Instant time -> statement.setLong(position, time.toEpochMilli());
            case Timestamp time -> statement.setTimestamp(position, time);
            case Long number -> statement.setLong(position, number);
            case Integer number -> statement.setInt(position, number);
            case String[] texts -> statement.setObject(position, texts);
            case byte[] bytes -> statement.setBytes(position, bytes);
            default -> statement.setString(position, value.toString());
        }
    }
}
