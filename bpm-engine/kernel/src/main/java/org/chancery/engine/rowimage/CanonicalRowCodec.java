package org.chancery.engine.rowimage;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Encodes rows and keys canonically. Two rows have equal bytes exactly when the audit considers them equal, so state
 * hashes use this encoding on every database.
 *
 * <p>Columns are written in table order: a zero byte for NULL, or a one followed by the value. Strings (UTF-8) and byte
 * arrays have a four-byte length prefix; numbers and times (microseconds since the epoch) take eight bytes; all are
 * big-endian. Trailing NULL columns added by later versions are omitted, so adding a column changes no hash.
 */
public final class CanonicalRowCodec {

    private static final int NULL = 0;
    private static final int VALUE = 1;

    /** Time-based ids sort before all other strings, oldest first. */
    private static final int TIMED = 1;

    private static final int OTHER = 2;

    private CanonicalRowCodec() {}

    /** @param values the values of all columns, as the Java types of their kinds */
    public static byte[] encode(TableDefinition table, Object[] values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        int end = values.length;
        while (values[end - 1] == null && table.isAdded(end - 1)) {
            end--;
        }
        for (int i = 0; i < end; i++) {
            out.write(values[i] == null ? NULL : VALUE);
            if (values[i] != null) {
                out.writeBytes(value(table.kind(i), values[i]));
            }
        }
        return out.toByteArray();
    }

    /**
     * Decodes the values of all columns.
     *
     * @throws IllegalArgumentException if the bytes are not a row of this table
     */
    public static Object[] decode(TableDefinition table, byte[] row) {
        ByteBuffer in = ByteBuffer.wrap(row);
        Object[] values = new Object[table.columns().size()];
        try {
            for (int i = 0; i < values.length && (in.hasRemaining() || !table.isAdded(i)); i++) {
                values[i] = in.get() == NULL ? null : value(table.kind(i), in);
            }
        } catch (BufferUnderflowException | NegativeArraySizeException e) {
            throw new IllegalArgumentException("a row of " + table.name() + " is truncated or corrupt", e);
        }
        return values;
    }

    /** Extracts the primary key from a row's values, in key order. */
    public static Object[] keyOf(TableDefinition table, Object[] values) {
        return table.key().stream().map(column -> values[column]).toArray();
    }

    /** Encodes a primary key uniquely. Engine ids sort by creation time, so rows created together are adjacent. */
    public static byte[] encodeKey(TableDefinition table, Object[] key) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(64);
        for (int i = 0; i < key.length; i++) {
            if (key[i] instanceof String text) {
                writeKeyText(text, out);
            } else {
                out.writeBytes(value(table.kind(table.key().get(i)), key[i]));
            }
        }
        return out.toByteArray();
    }

    private static void writeKeyText(String text, ByteArrayOutputStream out) {
        int idAt = text.length() - UuidDeltaCodec.TEXT_LENGTH;
        if (idAt >= 0 && UuidDeltaCodec.isId(text, idAt)) {
            UUID id = UUID.fromString(text.substring(idAt));
            if (id.version() == 1) {
                out.write(TIMED);
                out.writeBytes(ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(id.timestamp())
                        .putLong(id.getLeastSignificantBits())
                        .array());
                out.writeBytes(value(ColumnKind.TEXT, text.substring(0, idAt)));
                return;
            }
        }
        out.write(OTHER);
        out.writeBytes(value(ColumnKind.TEXT, text));
    }

    private static byte[] value(ColumnKind kind, Object value) {
        return switch (kind) {
            case TEXT -> lengthPrefixed(((String) value).getBytes(StandardCharsets.UTF_8));
            case BYTES -> lengthPrefixed((byte[]) value);
            case INTEGER, TIMESTAMP -> encodeLong((Long) value);
            case DOUBLE -> encodeLong(Double.doubleToLongBits((Double) value));
            case BOOLEAN -> new byte[] {(byte) ((Boolean) value ? 1 : 0)};
        };
    }

    private static byte[] lengthPrefixed(byte[] bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static byte[] encodeLong(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static Object value(ColumnKind kind, ByteBuffer in) {
        return switch (kind) {
            case TEXT -> new String(lengthPrefixed(in), StandardCharsets.UTF_8);
            case BYTES -> lengthPrefixed(in);
            case INTEGER, TIMESTAMP -> in.getLong();
            case DOUBLE -> Double.longBitsToDouble(in.getLong());
            case BOOLEAN -> in.get() == 1;
        };
    }

    private static byte[] lengthPrefixed(ByteBuffer in) {
        int length = in.getInt();
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
