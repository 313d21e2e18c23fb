package org.chancery.twin.journal;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.Deflater;

/** Writes values in a compact binary form that {@link Unpacker} reads. Not thread-safe. */
public final class Packer {

    static final int SEALED = -1;
    static final int TEXT = 0;
    static final int DOUBLE = 1;

    /** A decimal is encoded as the tag {@code DECIMAL + places}, followed by its digits. */
    static final int DECIMAL = 2;

    static final double[] SCALES = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6};

    private byte[] bytes = new byte[64];
    private int size;

    /** Writes a zigzag varint, like {@code sint64} in Protocol Buffers. */
    public Packer number(long number) {
        room(10);
        long rest = number << 1 ^ number >> 63;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** Writes a reading's value. Sensor values have few digits, so they take two or three bytes instead of eight. */
    public Packer value(Object value) {
        if (value instanceof String text) {
            return number(TEXT).text(text);
        }
        if (value instanceof Sealed it) {
            return number(SEALED).number(it.tenancy()).bytes(it.leaf().bytes()).bytes(it.ciphertext());
        }
        if (!(value instanceof Double number) || !Double.isFinite(number)) {
            throw new IllegalArgumentException("a reading's value must be a finite Double or a String");
        }
        for (int places = 0; places < SCALES.length; places++) {
            long digits = Math.round(number * SCALES[places]);
            if (number.equals(digits / SCALES[places])) {
                return number(DECIMAL + places).number(digits);
            }
        }
        return number(DOUBLE).number(Double.doubleToLongBits(number));
    }

    Packer text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    Packer instant(Instant instant) {
        return number(instant.getEpochSecond()).number(instant.getNano());
    }

    <T> Packer list(Collection<? extends T> all, Consumer<T> each) {
        number(all.size());
        all.forEach(each);
        return this;
    }

    <V> Packer map(Map<String, ? extends V> all, Consumer<V> each) {
        number(all.size());
        all.forEach((key, value) -> {
            text(key);
            each.accept(value);
        });
        return this;
    }

    Packer bytes(byte[] more) {
        number(more.length).room(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
        return this;
    }

    private void room(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }

    public byte[] packed() {
        return Arrays.copyOf(bytes, size);
    }

    /** Compresses in zlib format (RFC 1950), which includes a checksum. */
    byte[] deflated() {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(bytes, 0, size);
            deflater.finish();
            Packer out = new Packer();
            while (!deflater.finished()) {
                out.room(size / 4 + 64);
                out.size += deflater.deflate(out.bytes, out.size, out.bytes.length - out.size);
            }
            return out.packed();
        } finally {
            deflater.end();
        }
    }
}
