package org.chancery.engine.rowimage;

import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HexFormat;
import java.util.Locale;

/**
 * A column type that behaves the same on H2 and PostgreSQL. Each has one Java type in row images: {@code String},
 * {@code Long}, {@code Boolean}, {@code Double}, {@code Long} (microseconds since the epoch) or {@code byte[]}.
 */
public enum ColumnKind {
    TEXT(Types.VARCHAR),
    INTEGER(Types.BIGINT),
    BOOLEAN(Types.BOOLEAN),
    DOUBLE(Types.DOUBLE),
    TIMESTAMP(Types.TIMESTAMP),
    BYTES(Types.VARBINARY);

    private static final long MICROS = 1_000_000L;

    private final int jdbcType;

    ColumnKind(int jdbcType) {
        this.jdbcType = jdbcType;
    }

    /**
     * @param typeName the value of {@code information_schema.columns.data_type}
     * @throws IllegalStateException if row images do not support the type
     */
    static ColumnKind of(String table, String column, String typeName) {
        return switch (typeName.toLowerCase(Locale.ROOT)) {
            case "character varying", "text", "character large object" -> TEXT;
            case "integer", "bigint", "smallint" -> INTEGER;
            case "boolean" -> BOOLEAN;
            case "double precision" -> DOUBLE;
            case "timestamp", "timestamp without time zone" -> TIMESTAMP;
            case "bytea", "binary large object", "binary varying" -> BYTES;
            default ->
                throw new IllegalStateException("Column " + table + "." + column + " has type " + typeName
                        + ", which row images do not support");
        };
    }

    /** Converts a bound parameter to this kind's Java type; {@code null} stays {@code null}. */
    public Object normalise(Object value) {
        if (value == null) {
            return null;
        }
        return switch (this) {
            case TEXT -> value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
            case INTEGER -> toLong(value);
            case BOOLEAN -> toBoolean(value);
            case DOUBLE ->
                value instanceof Number number ? (Object) number.doubleValue() : Double.valueOf(requireString(value));
            case TIMESTAMP -> toMicros(value);
            case BYTES ->
                value instanceof byte[] bytes ? bytes : requireString(value).getBytes(StandardCharsets.UTF_8);
        };
    }

    /** Reads a value as this kind's Java type; {@code null} for SQL NULL. */
    public Object read(ResultSet row, int column) throws SQLException {
        Object value = switch (this) {
            case TEXT -> row.getString(column);
            case INTEGER -> row.getLong(column);
            case BOOLEAN -> row.getBoolean(column);
            case DOUBLE -> row.getDouble(column);
            case TIMESTAMP -> toMicros(row.getObject(column, LocalDateTime.class));
            case BYTES -> row.getBytes(column);
        };
        return row.wasNull() ? null : value;
    }

    /** Binds a value of this kind's Java type. */
    public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
        if (value == null) {
            statement.setNull(index, jdbcType);
            return;
        }
        switch (this) {
            case TEXT -> statement.setString(index, (String) value);
            case INTEGER -> statement.setLong(index, (Long) value);
            case BOOLEAN -> statement.setBoolean(index, (Boolean) value);
            case DOUBLE -> statement.setDouble(index, (Double) value);
            case TIMESTAMP -> statement.setObject(index, toDateTime((Long) value));
            case BYTES -> statement.setBytes(index, (byte[]) value);
        }
    }

    /** Formats a value of this kind's Java type for display. */
    public String format(Object value) {
        if (value == null) {
            return "null";
        }
        return switch (this) {
            case TIMESTAMP -> toDateTime((Long) value).toString();
            case BYTES -> HexFormat.of().formatHex((byte[]) value);
            default -> value.toString();
        };
    }

    private static Object toLong(Object value) {
        return switch (value) {
            case Number number -> number.longValue();
            case Boolean bool -> bool ? 1L : 0L;
            default -> Long.valueOf(requireString(value));
        };
    }

    private static Object toBoolean(Object value) {
        return switch (value) {
            case Boolean bool -> bool;
            case Number number -> number.intValue() != 0;
            default -> Boolean.valueOf(requireString(value));
        };
    }

    private static Object toMicros(Object value) {
        return switch (value) {
            case null -> null;
            case Timestamp timestamp ->
                Math.floorDiv(timestamp.getTime(), 1000L) * MICROS + timestamp.getNanos() / 1000;
            case Date date -> date.getTime() * 1000L;
            case LocalDateTime local -> toMicros(local.toInstant(ZoneOffset.UTC));
            case OffsetDateTime offset -> toMicros(offset.toInstant());
            case Instant instant -> instant.getEpochSecond() * MICROS + instant.getNano() / 1000;
            default ->
                throw new IllegalArgumentException(
                        "not a timestamp: " + value.getClass().getName());
        };
    }

    private static LocalDateTime toDateTime(long micros) {
        return LocalDateTime.ofEpochSecond(
                        Math.floorDiv(micros, MICROS), (int) Math.floorMod(micros, MICROS) * 1000, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.MICROS);
    }

    private static String requireString(Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(
                "unsupported value type: " + value.getClass().getName());
    }
}
