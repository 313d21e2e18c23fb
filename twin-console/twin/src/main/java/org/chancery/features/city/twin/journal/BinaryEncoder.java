package org.chancery.features.city.twin.journal;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.Deflater;

/** Writes values in a compact binary form that {@link BinaryDecoder} reads. Not thread-safe. */
public final class BinaryEncoder {

    static final int ENCRYPTED = -1;
    static final int TEXT = 0;
    static final int DOUBLE = 1;

    /** A decimal is encoded as the tag {@code DECIMAL + places}, followed by its digits. */
    static final int DECIMAL = 2;

    static final double[] SCALES = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6};

    private byte[] bytes = new byte[64];
    private int size;

    /** Writes a zigzag varint, like {@code sint64} in Protocol Buffers. */
    public BinaryEncoder writeLong(long number) {
        ensureCapacity(10);
        long rest = number << 1 ^ number >> 63;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** Writes a reading's value. Sensor values have few digits, so they take two or three bytes instead of eight. */
    public BinaryEncoder writeValue(Object value) {
        if (value instanceof String text) {
            return writeLong(TEXT).writeString(text);
        }
        if (value instanceof EncryptedReadingValue it) {
            return writeLong(ENCRYPTED)
                    .writeLong(it.tenancy())
                    .writeBytes(it.leaf().bytes())
                    .writeBytes(it.ciphertext());
        }
        if (!(value instanceof Double number) || !Double.isFinite(number)) {
            throw new IllegalArgumentException("a reading's value must be a finite Double or a String");
        }
        for (int places = 0; places < SCALES.length; places++) {
            long digits = Math.round(number * SCALES[places]);
            if (number.equals(digits / SCALES[places])) {
                return writeLong(DECIMAL + places).writeLong(digits);
            }
        }
        return writeLong(DOUBLE).writeLong(Double.doubleToLongBits(number));
    }

    BinaryEncoder writeString(String text) {
        return writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    BinaryEncoder writeInstant(Instant instant) {
        return writeLong(instant.getEpochSecond()).writeLong(instant.getNano());
    }

    <T> BinaryEncoder writeList(Collection<? extends T> items, Consumer<T> writer) {
        writeLong(items.size());
        items.forEach(writer);
        return this;
    }

    <V> BinaryEncoder writeMap(Map<String, ? extends V> items, Consumer<V> writer) {
        writeLong(items.size());
        items.forEach((key, value) -> {
            writeString(key);
            writer.accept(value);
        });
        return this;
    }

    BinaryEncoder writeBytes(byte[] extra) {
        writeLong(extra.length).ensureCapacity(extra.length);
        System.arraycopy(extra, 0, bytes, size, extra.length);
        size += extra.length;
        return this;
    }

    private void ensureCapacity(int extra) {
        if (size + extra > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + extra));
        }
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    /** Compresses in zlib format (RFC 1950), which includes a checksum. */
    byte[] deflate() {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(bytes, 0, size);
            deflater.finish();
            BinaryEncoder out = new BinaryEncoder();
            while (!deflater.finished()) {
                out.ensureCapacity(size / 4 + 64);
                out.size += deflater.deflate(out.bytes, out.size, out.bytes.length - out.size);
            }
            return out.toBytes();
        } finally {
            deflater.end();
        }
    }
}
