package org.chancery.engine.rowimage;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Encodes values and row images compactly: columns by index, times as deltas from the record's time, ids with
 * {@link UuidDeltaCodec}, and repeated strings as back references. {@link RowImageReader} decodes them.
 */
public final class RowImageWriter {

    static final int NULL = 0;
    /** Tag for an id. */
    static final int ID = 1;
    /** Tag for a prefix followed by an id, as in activity instance and definition ids. */
    static final int ENDING_IN_ID = 2;
    /**
     * Tag for the value that a column of the same name last had. Unlike a back reference it does not depend on the rest
     * of the record, so the compression dictionary can match whole rows.
     */
    static final int AS_BEFORE = 3;

    /** From this tag on, odd tags give the length of a new string and even tags refer to an earlier one. */
    static final int TEXTS = 5;

    /** Marks a time whose delta is in milliseconds. */
    static final int WHOLE_MILLIS = 2;

    static final int MICROS_PER_MILLI = 1_000;

    /** Maximum number of consecutive trailing ids to compress. The rest of the string is written literally. */
    private static final int MAX_IDS = 100;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
    private final Map<String, Integer> seen = new HashMap<>();
    private final Map<String, String> lastByColumn = new HashMap<>();
    private final UuidDeltaCodec ids;
    private final long baseMicros;

    /** @param baseMicros the record's time in microseconds since the epoch */
    public RowImageWriter(long baseMicros) {
        this.baseMicros = baseMicros;
        this.ids = new UuidDeltaCodec(baseMicros);
    }

    /**
     * Writes the images in order, as runs of consecutive images of one module. A run starts with the module's name and
     * fingerprint, then its length. A core run has a null name instead, because the record's header has its
     * fingerprint.
     */
    public RowImageWriter writeImages(List<RowImage> images, GatedSchema schema) {
        writeVarint(images.size());
        int start = 0;
        while (start < images.size()) {
            String module = images.get(start).table().id().module();
            List<RowImage> run = images.subList(start, images.size()).stream()
                    .takeWhile(image -> image.table().id().module().equals(module))
                    .toList();
            if (module.equals(SchemaModules.CORE)) {
                writeString(null);
            } else {
                int version = run.stream().mapToInt(RowImage::version).max().orElseThrow();
                writeString(module).writeBytes(schema.moduleFingerprint(module, version));
            }
            writeVarint(run.size());
            run.forEach(this::writeImage);
            start += run.size();
        }
        return this;
    }

    private void writeImage(RowImage image) {
        TableDefinition table = image.table();
        writeVarint(table.id().number() * 3L + image.change().ordinal());
        for (int i = 0; i < image.key().length; i++) {
            writeValue(table.columns().get(table.key().get(i)), image.key()[i]);
        }
        if (image.change() == RowImage.Change.DELETE) {
            return;
        }
        int[] encoded = IntStream.range(0, image.columns().length)
                .filter(image::isEncoded)
                .toArray();
        writeVarint(encoded.length);
        for (int i : encoded) {
            out.write(image.columns()[i]);
            if (!table.key().contains(image.columns()[i])) {
                writeValue(table.columns().get(image.columns()[i]), image.values()[i]);
            }
        }
    }

    private void writeValue(TableDefinition.Column column, Object value) {
        switch (column.kind()) {
            case TEXT -> writeText(column.name(), (String) value);
            case INTEGER -> writeNullableLong((Long) value, 0);
            case TIMESTAMP -> writeTime((Long) value);
            case BOOLEAN -> out.write(value == null ? 0 : (Boolean) value ? 2 : 1);
            case DOUBLE -> {
                out.write(value == null ? 0 : 1);
                if (value != null) {
                    writeFixedLong(Double.doubleToLongBits((Double) value));
                }
            }
            case BYTES -> {
                byte[] bytes = (byte[]) value;
                writeVarint(bytes == null ? 0 : bytes.length + 1L);
                if (bytes != null) {
                    out.writeBytes(bytes);
                }
            }
        }
    }

    private void writeText(String column, String value) {
        if (value != null && value.equals(lastByColumn.put(column, value))) {
            writeVarint(AS_BEFORE);
        } else {
            writeString(value);
        }
    }

    private void writeTime(Long micros) {
        if (micros != null && (micros - baseMicros) % MICROS_PER_MILLI == 0) {
            out.write(WHOLE_MILLIS);
            writeSigned((micros - baseMicros) / MICROS_PER_MILLI);
        } else {
            writeNullableLong(micros, baseMicros);
        }
    }

    private void writeNullableLong(Long value, long base) {
        out.write(value == null ? 0 : 1);
        if (value != null) {
            writeSigned(value - base);
        }
    }

    /** Writes a string or {@code null}. */
    public RowImageWriter writeString(String value) {
        writeString(value, 0);
        return this;
    }

    private void writeString(String value, int depth) {
        if (value == null) {
            writeVarint(NULL);
            return;
        }
        Integer previousIndex = seen.putIfAbsent(value, seen.size());
        int idAt = value.length() - UuidDeltaCodec.TEXT_LENGTH;
        if (previousIndex != null) {
            writeVarint(previousIndex * 2L + TEXTS + 1);
        } else if (idAt >= 0 && depth < MAX_IDS && UuidDeltaCodec.isId(value, idAt)) {
            writeVarint(idAt == 0 ? ID : ENDING_IN_ID);
            if (idAt > 0) {
                writeString(value.substring(0, idAt), depth + 1);
            }
            ids.write(value.substring(idAt), this);
        } else {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            writeVarint(bytes.length * 2L + TEXTS);
            out.writeBytes(bytes);
        }
    }

    /** Writes a zigzag-encoded signed number. */
    void writeSigned(long value) {
        writeVarint((value << 1) ^ (value >> 63));
    }

    /** Writes an unsigned number, 7 bits per byte, least significant first. */
    public RowImageWriter writeVarint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
        return this;
    }

    public RowImageWriter writeBytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    public byte[] toBytes() {
        return out.toByteArray();
    }

    void writeFixedLong(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            out.write((int) (value >>> shift));
        }
    }
}
