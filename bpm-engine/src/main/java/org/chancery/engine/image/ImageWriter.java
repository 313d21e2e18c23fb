package org.chancery.engine.image;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Encodes values and row images compactly: columns by index, times as deltas from the record's time, ids with
 * {@link IdCode}, and repeated strings as back references. {@link ImageReader} decodes them.
 */
public final class ImageWriter {

    static final int NULL = 0;
    /** Tag for an id. */
    static final int ID = 1;
    /** Tag for a prefix followed by an id, as in activity instance and definition ids. */
    static final int ENDING_IN_ID = 2;
    /** From this tag on, odd tags give the length of a new string and even tags refer to an earlier one. */
    static final int TEXTS = 3;

    /** Maximum number of consecutive trailing ids to compress. The rest of the string is written literally. */
    private static final int MAX_IDS = 100;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
    private final Map<String, Integer> seen = new HashMap<>();
    private final IdCode ids;
    private final long baseMicros;

    /** @param baseMicros the record's time in microseconds since the epoch */
    public ImageWriter(long baseMicros) {
        this.baseMicros = baseMicros;
        this.ids = new IdCode(baseMicros);
    }

    /**
     * Writes the images in order, as runs of consecutive images of one module. A run starts with the module's name and
     * fingerprint, then its length. A core run has a null name instead, because the record's header has its fingerprint.
     */
    public ImageWriter images(List<RowImage> images, Schema schema) {
        number(images.size());
        int start = 0;
        while (start < images.size()) {
            String module = images.get(start).table().id().module();
            List<RowImage> run = images.subList(start, images.size()).stream()
                    .takeWhile(image -> image.table().id().module().equals(module))
                    .toList();
            if (module.equals(SchemaModules.CORE)) {
                text(null);
            } else {
                int version = run.stream().mapToInt(RowImage::version).max().orElseThrow();
                text(module).bytes(schema.moduleFingerprint(module, version));
            }
            number(run.size());
            run.forEach(this::image);
            start += run.size();
        }
        return this;
    }

    private void image(RowImage image) {
        Table table = image.table();
        number(table.id().number() * 3L + image.change().ordinal());
        for (int i = 0; i < image.key().length; i++) {
            value(table.kind(table.key().get(i)), image.key()[i]);
        }
        if (image.change() == RowImage.Change.DELETE) {
            return;
        }
        int[] told =
                IntStream.range(0, image.columns().length).filter(image::isTold).toArray();
        number(told.length);
        for (int i : told) {
            out.write(image.columns()[i]);
            if (!table.key().contains(image.columns()[i])) {
                value(table.kind(image.columns()[i]), image.values()[i]);
            }
        }
    }

    private void value(ColumnKind kind, Object value) {
        switch (kind) {
            case TEXT -> text((String) value);
            case INTEGER -> nullable((Long) value, 0);
            case TIMESTAMP -> nullable((Long) value, baseMicros);
            case BOOLEAN -> out.write(value == null ? 0 : (Boolean) value ? 2 : 1);
            case DOUBLE -> {
                out.write(value == null ? 0 : 1);
                if (value != null) {
                    fixed(Double.doubleToLongBits((Double) value));
                }
            }
            case BYTES -> {
                byte[] bytes = (byte[]) value;
                number(bytes == null ? 0 : bytes.length + 1L);
                if (bytes != null) {
                    out.writeBytes(bytes);
                }
            }
        }
    }

    private void nullable(Long value, long base) {
        out.write(value == null ? 0 : 1);
        if (value != null) {
            signed(value - base);
        }
    }

    /** Writes a string or {@code null}. */
    public ImageWriter text(String value) {
        text(value, 0);
        return this;
    }

    private void text(String value, int depth) {
        if (value == null) {
            number(NULL);
            return;
        }
        Integer before = seen.putIfAbsent(value, seen.size());
        int idAt = value.length() - IdCode.TEXT_LENGTH;
        if (before != null) {
            number(before * 2L + TEXTS + 1);
        } else if (idAt >= 0 && depth < MAX_IDS && IdCode.isId(value, idAt)) {
            number(idAt == 0 ? ID : ENDING_IN_ID);
            if (idAt > 0) {
                text(value.substring(0, idAt), depth + 1);
            }
            ids.write(value.substring(idAt), this);
        } else {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            number(bytes.length * 2L + TEXTS);
            out.writeBytes(bytes);
        }
    }

    /** Writes a zigzag-encoded signed number. */
    void signed(long value) {
        number((value << 1) ^ (value >> 63));
    }

    /** Writes an unsigned number, 7 bits per byte, least significant first. */
    public ImageWriter number(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
        return this;
    }

    public ImageWriter bytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    public byte[] toBytes() {
        return out.toByteArray();
    }

    void fixed(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            out.write((int) (value >>> shift));
        }
    }
}
