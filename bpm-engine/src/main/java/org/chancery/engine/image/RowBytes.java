package org.chancery.engine.image;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Rows and keys as bytes. Two rows have the same bytes exactly if the audit finds no difference between them, so hashes
 * of the engine's state are taken over these, on any database product.
 *
 * <p>A row: its columns in their table's order; each a zero byte for NULL, or a one and the value. Texts (UTF-8) and bytes
 * begin with their length (four bytes), numbers and times (microseconds since 1970 UTC) have eight bytes, all big-endian.
 * Columns that later versions added are left out at the end while they are NULL: adding one changes no hash.
 */
public final class RowBytes {

    private static final int NULL = 0;
    private static final int VALUE = 1;

    /** Time-based ids stand before all other texts, and the older before the newer. */
    private static final int TIMED = 1;

    private static final int OTHER = 2;

    private RowBytes() {}

    /** @param values of all columns, in the Java form of their kinds */
    public static byte[] of(Table table, Object[] values) {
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
     * The values of all columns again.
     *
     * @throws IllegalArgumentException if these are no bytes of a row of this table
     */
    public static Object[] values(Table table, byte[] row) {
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

    /** The key among a row's values, in key order. */
    public static Object[] keyOf(Table table, Object[] values) {
        return table.key().stream().map(column -> values[column]).toArray();
    }

    /**
     * A primary key, no two alike. The engine's ids are ordered by the time at which they were drawn, so that rows which
     * came together lie together.
     */
    public static byte[] key(Table table, Object[] key) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(64);
        for (int i = 0; i < key.length; i++) {
            if (key[i] instanceof String text) {
                text(text, out);
            } else {
                out.writeBytes(value(table.kind(table.key().get(i)), key[i]));
            }
        }
        return out.toByteArray();
    }

    private static void text(String text, ByteArrayOutputStream out) {
        int idAt = text.length() - IdCode.TEXT_LENGTH;
        if (idAt >= 0 && IdCode.isId(text, idAt)) {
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
            case TEXT -> sized(((String) value).getBytes(StandardCharsets.UTF_8));
            case BYTES -> sized((byte[]) value);
            case INTEGER, TIMESTAMP -> number((Long) value);
            case DOUBLE -> number(Double.doubleToLongBits((Double) value));
            case BOOLEAN -> new byte[] {(byte) ((Boolean) value ? 1 : 0)};
        };
    }

    private static byte[] sized(byte[] bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static Object value(ColumnKind kind, ByteBuffer in) {
        return switch (kind) {
            case TEXT -> new String(sized(in), StandardCharsets.UTF_8);
            case BYTES -> sized(in);
            case INTEGER, TIMESTAMP -> in.getLong();
            case DOUBLE -> Double.longBitsToDouble(in.getLong());
            case BOOLEAN -> in.get() == 1;
        };
    }

    private static byte[] sized(ByteBuffer in) {
        int length = in.getInt();
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
