package org.chancery.engine.gate;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.chancery.engine.h2.JdbcProxies;

/** A prepared write statement that tracks its bound parameters and captures row images of its changes. */
final class GatedStatement implements InvocationHandler {

    private static final int NANOS_PER_MICRO = 1000;

    private final PreparedStatement delegate;
    private final ParsedSql shape;
    private final boolean byKey;
    private final GatedConnection connection;
    private final BoundParameters parameters = new BoundParameters();
    private final List<BoundParameters> batch = new ArrayList<>();
    private int count = -1;

    private GatedStatement(PreparedStatement delegate, ParsedSql shape, GatedConnection connection) {
        this.delegate = delegate;
        this.shape = shape;
        this.connection = connection;
        this.byKey = !(shape instanceof ParsedSql.PredicateUpdate) && !(shape instanceof ParsedSql.PredicateDelete);
    }

    static PreparedStatement wrap(PreparedStatement delegate, ParsedSql shape, GatedConnection connection) {
        return (PreparedStatement) Proxy.newProxyInstance(
                GatedStatement.class.getClassLoader(),
                new Class<?>[] {PreparedStatement.class},
                new GatedStatement(delegate, shape, connection));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        String name = method.getName();
        if (args != null && args.length > 1 && name.startsWith("set") && args[0] instanceof Integer index) {
            set(index, method, args);
            return null;
        }
        switch (name) {
            case "execute":
                rejectSqlArgument(args);
                update();
                return false;
            case "executeUpdate":
                rejectSqlArgument(args);
                return update();
            case "executeLargeUpdate":
                rejectSqlArgument(args);
                return (long) update();
            case "getUpdateCount":
                return takeCount();
            case "getMoreResults":
                count = -1;
                return false;
            case "addBatch":
                rejectSqlArgument(args);
                batch.add(parameters.copy());
                return byKey ? JdbcProxies.call(delegate, method, args) : null;
            case "executeBatch":
                return updateBatch();
            case "executeLargeBatch":
                return Arrays.stream(updateBatch()).asLongStream().toArray();
            case "clearBatch":
                batch.clear();
                return JdbcProxies.call(delegate, method, args);
            case "clearParameters":
                parameters.clear();
                return JdbcProxies.call(delegate, method, args);
            case "executeQuery", "getResultSet", "getGeneratedKeys":
                throw new SQLFeatureNotSupportedException(
                        "The gate does not support result sets from write statements");
            case "getConnection":
                return connection.self();
            case "unwrap":
                throw new SQLException("the gate cannot be bypassed");
            default:
                return JdbcProxies.call(delegate, method, args);
        }
    }

    /** Binds a parameter. Streams are buffered here, because they can be read only once. */
    private void set(int index, Method method, Object[] args) throws Throwable {
        switch (args[1]) {
            case InputStream stream -> setBytes(index, readBytes(stream));
            case Reader reader -> setString(index, readText(reader));
            case byte[] bytes -> setBytes(index, bytes);
            case String text when method.getName().equals("setString") -> setString(index, text);
            case Timestamp timestamp when args.length == 2 -> setTimestamp(index, timestamp);
            case Object value
            when method.getName().equals("setNull") -> {
                parameters.set(index, null);
                JdbcProxies.call(delegate, method, args);
            }
            case null, default -> setOther(index, method, args);
        }
    }

    private void setOther(int index, Method method, Object[] args) throws Throwable {
        switch (method.getName()) {
            case "setString",
                    "setInt",
                    "setLong",
                    "setShort",
                    "setByte",
                    "setBoolean",
                    "setDouble",
                    "setFloat",
                    "setObject",
                    "setBytes",
                    "setTimestamp",
                    "setNString",
                    "setNull" -> {
                if (args.length > 2 && method.getName().equals("setTimestamp")) {
                    throw new SQLFeatureNotSupportedException(
                            "The gate stores timestamps in UTC and does not accept a calendar");
                }
                parameters.set(index, args[1] instanceof String text ? StorableTextValidator.require(text) : args[1]);
                JdbcProxies.call(delegate, method, args);
            }
            case "setBinaryStream", "setBlob", "setAsciiStream", "setCharacterStream", "setClob" -> {
                if (args[1] != null) {
                    throw new SQLFeatureNotSupportedException("The gate does not support " + method.getName());
                }
                parameters.set(index, null);
                JdbcProxies.call(delegate, method, args);
            }
            default -> throw new SQLFeatureNotSupportedException("The gate does not support " + method.getName());
        }
    }

    private void setBytes(int index, byte[] bytes) throws SQLException {
        parameters.set(index, bytes.clone());
        delegate.setBytes(index, bytes);
    }

    private void setString(int index, String text) throws SQLException {
        parameters.set(index, StorableTextValidator.require(text));
        delegate.setString(index, text);
    }

    /** Truncates to microseconds, because databases round finer values differently. */
    private void setTimestamp(int index, Timestamp timestamp) throws SQLException {
        Timestamp micros = timestamp;
        if (timestamp.getNanos() % NANOS_PER_MICRO != 0) {
            micros = new Timestamp(timestamp.getTime());
            micros.setNanos(timestamp.getNanos() / NANOS_PER_MICRO * NANOS_PER_MICRO);
        }
        parameters.set(index, micros);
        delegate.setTimestamp(index, micros);
    }

    private int update() throws SQLException {
        connection.begin();
        count = 0;
        try {
            if (byKey) {
                count = delegate.executeUpdate();
                if (count > 0) {
                    connection.runner().captureKeyed(shape, parameters);
                }
            } else {
                count = connection.runner().executeByPredicate(shape, parameters);
            }
        } catch (SQLException | RuntimeException e) {
            connection.onStatementFailed();
            throw e;
        }
        int changed = count;
        connection.onStatementCompleted();
        return changed;
    }

    private int[] updateBatch() throws SQLException {
        connection.begin();
        int[] counts;
        try {
            counts = byKey ? batchByKey() : batchByPredicate();
        } catch (SQLException | RuntimeException e) {
            connection.onStatementFailed();
            throw e;
        } finally {
            batch.clear();
        }
        connection.onStatementCompleted();
        return counts;
    }

    private int[] batchByKey() throws SQLException {
        int[] counts = delegate.executeBatch();
        RowImageCollector runner = connection.runner();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] < 0) {
                throw new SQLException("The database did not report an update count for a batched statement");
            }
            if (counts[i] > 0) {
                runner.captureKeyed(shape, batch.get(i));
            }
        }
        return counts;
    }

    private int[] batchByPredicate() throws SQLException {
        int[] counts = new int[batch.size()];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = connection.runner().executeByPredicate(shape, batch.get(i));
        }
        return counts;
    }

    private int takeCount() {
        int taken = count;
        count = -1;
        return taken;
    }

    private static void rejectSqlArgument(Object[] args) throws SQLException {
        if (args != null && args.length > 0) {
            throw new SQLException("a prepared statement does not accept an SQL argument");
        }
    }

    private static byte[] readBytes(InputStream stream) throws SQLException {
        try {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new SQLException("a bound stream could not be read", e);
        }
    }

    private static String readText(Reader reader) throws SQLException {
        try {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        } catch (IOException e) {
            throw new SQLException("a bound stream could not be read", e);
        }
    }
}
