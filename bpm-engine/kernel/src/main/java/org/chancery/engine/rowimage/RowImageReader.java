package org.chancery.engine.rowimage;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the output of {@link RowImageWriter}. Malformed input causes an {@link IllegalArgumentException}. */
public final class RowImageReader {

    /** Limits recursion on consecutive ids at the end of a string. {@link RowImageWriter} stays well below it. */
    private static final int MAX_IDS = 500;

    private static final int OBJECT_BYTES = 16;

    private final ByteBuffer in;
    private final List<String> seen = new ArrayList<>();
    private final Map<String, String> lastByColumn = new HashMap<>();
    private final UuidDeltaCodec ids;
    private final long baseMicros;

    private long bytesLeft;

    public RowImageReader(ByteBuffer in, long baseMicros) {
        this(in, baseMicros, Long.MAX_VALUE);
    }

    /** @param maxBytes roughly limits the memory for rows and strings, which back-references can make far exceed the input */
    public RowImageReader(ByteBuffer in, long baseMicros, long maxBytes) {
        this.bytesLeft = maxBytes;
        this.in = in;
        this.baseMicros = baseMicros;
        this.ids = new UuidDeltaCodec(baseMicros);
    }

    public List<RowImage> readImages(GatedSchema schema) {
        try {
            int count = toSize(readVarint());
            List<RowImage> images = new ArrayList<>();
            while (images.size() < count) {
                String module = readModule(schema);
                int length = toSize(readVarint());
                if (length == 0 || length > count - images.size()) {
                    throw new IllegalArgumentException("invalid length of a run of row images: " + length);
                }
                for (int i = 0; i < length; i++) {
                    images.add(readImage(schema, module));
                }
            }
            return images;
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("row images are truncated or corrupt", e);
        }
    }

    private String readModule(GatedSchema schema) {
        String module = readString();
        if (module == null) {
            return SchemaModules.CORE;
        }
        schema.requireModule(module, readBytes(GatedSchema.FINGERPRINT_LENGTH));
        return module;
    }

    private RowImage readImage(GatedSchema schema, String module) {
        long tag = readVarint();
        TableDefinition table = schema.table(new TableId(module, toSize(tag / 3)));
        RowImage.Change change = RowImage.Change.values()[(int) (tag % 3)];
        allocate(OBJECT_BYTES * (4L + table.columns().size()));
        Object[] key = new Object[table.key().size()];
        for (int i = 0; i < key.length; i++) {
            key[i] = readValue(table.columns().get(table.key().get(i)));
        }
        if (change == RowImage.Change.DELETE) {
            return RowImage.delete(table, key);
        }
        int[] columns = new int[readColumnCount(table)];
        Object[] values = new Object[columns.length];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = in.get() & 0xFF;
            int inKey = table.key().indexOf(columns[i]);
            values[i] = inKey >= 0 ? key[inKey] : readValue(table.columns().get(columns[i]));
        }
        return new RowImage(table, change, key, columns, values);
    }

    private int readColumnCount(TableDefinition table) {
        int count = toSize(readVarint());
        if (count > table.columns().size()) {
            throw new IllegalArgumentException("an image of " + table.name() + " with " + count + " columns");
        }
        return count;
    }

    private Object readValue(TableDefinition.Column column) {
        return switch (column.kind()) {
            case TEXT -> readText(column.name());
            case INTEGER -> readNullableLong(0);
            case TIMESTAMP -> readNullableLong(baseMicros);
            case BOOLEAN -> {
                int b = in.get();
                yield b == 0 ? null : (Object) (b == 2);
            }
            case DOUBLE -> in.get() == 0 ? null : (Object) Double.longBitsToDouble(in.getLong());
            case BYTES -> {
                int length = toSize(readVarint()) - 1;
                yield length < 0 ? null : readBytes(length);
            }
        };
    }

    private String readText(String column) {
        if (in.get(in.position()) == RowImageWriter.AS_BEFORE && lastByColumn.containsKey(column)) {
            in.get();
            return lastByColumn.get(column);
        }
        String text = readString();
        if (text != null) {
            lastByColumn.put(column, text);
        }
        return text;
    }

    private Object readNullableLong(long base) {
        byte tag = in.get();
        if (tag == 0) {
            return null;
        }
        return base + readSigned() * (tag == RowImageWriter.WHOLE_MILLIS ? RowImageWriter.MICROS_PER_MILLI : 1);
    }

    /** Reads a zigzag-encoded signed number. */
    long readSigned() {
        long zigzag = readVarint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    long readFixedLong() {
        return in.getLong();
    }

    /** Reads a string or {@code null}. */
    public String readString() {
        return readString(0);
    }

    private String readString(int depth) {
        if (depth > MAX_IDS) {
            throw new IllegalArgumentException("a string contains more than " + MAX_IDS + " ids");
        }
        allocate(OBJECT_BYTES);
        long tag = readVarint();
        if (tag == RowImageWriter.NULL) {
            return null;
        }
        if (tag == RowImageWriter.ID || tag == RowImageWriter.ENDING_IN_ID) {
            int index = remember("");
            String prefix = tag == RowImageWriter.ID ? "" : readString(depth + 1);
            seen.set(index, prefix + ids.read(this));
            allocate(seen.get(index).length());
            return seen.get(index);
        }
        if (tag < RowImageWriter.TEXTS) {
            throw new IllegalArgumentException("invalid tag of a string: " + tag);
        }
        if (tag % 2 == 0) {
            return seen.get(toSize((tag - RowImageWriter.TEXTS - 1) / 2));
        }
        int index = remember(new String(readBytes(toSize((tag - RowImageWriter.TEXTS) / 2)), StandardCharsets.UTF_8));
        return seen.get(index);
    }

    public long readVarint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte b = in.get();
            value |= (long) (b & 0x7F) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number exceeds 64 bits");
    }

    public byte[] readBytes(long length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("fewer than " + length + " bytes left");
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return bytes;
    }

    private void allocate(long bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new IllegalArgumentException("the rows are too large");
        }
    }

    private int remember(String text) {
        seen.add(text);
        return seen.size() - 1;
    }

    private static int toSize(long number) {
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("a length of " + number + " is out of range");
        }
        return (int) number;
    }
}
