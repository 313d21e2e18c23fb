package org.chancery.twin.journal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.chancery.ledger.Hash;

/** Reads the output of a {@link Packer}. Invalid input causes a {@link RuntimeException}. Not thread-safe. */
public final class Unpacker {

    private final byte[] bytes;
    private int at;

    public Unpacker(byte[] bytes) {
        this.bytes = bytes;
    }

    /** @param most the maximum decompressed size */
    static Unpacker inflating(byte[] deflated, int most) {
        Inflater inflater = new Inflater();
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated), inflater, 1 << 14)) {
            byte[] bytes = in.readNBytes(most);
            if (in.read() >= 0) {
                throw new IllegalArgumentException("more than " + most + " bytes");
            }
            return new Unpacker(bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException("corrupt compressed data", e);
        } finally {
            inflater.end();
        }
    }

    public boolean hasMore() {
        return at < bytes.length;
    }

    public long number() {
        long zigzag = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
    }

    public int small() {
        return Math.toIntExact(number());
    }

    public Object value() {
        int kind = small();
        return switch (kind) {
            case Packer.SEALED -> new Sealed(small(), new Hash(bytes()), bytes());
            case Packer.TEXT -> text();
            case Packer.DOUBLE -> Double.longBitsToDouble(number());
            default -> number() / Packer.SCALES[kind - Packer.DECIMAL];
        };
    }

    String text() {
        int length = length();
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    byte[] bytes() {
        int length = length();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    Instant instant() {
        return Instant.ofEpochSecond(number(), number());
    }

    <T> List<T> list(Supplier<T> each) {
        List<T> all = new ArrayList<>();
        for (int left = length(); left > 0; left--) {
            all.add(each.get());
        }
        return Collections.unmodifiableList(all);
    }

    /** Reads a map, preserving its order. */
    <V> Map<String, V> map(Supplier<V> each) {
        Map<String, V> all = new LinkedHashMap<>();
        for (int left = length(); left > 0; left--) {
            all.put(text(), each.get());
        }
        return all.isEmpty() ? Map.of() : Collections.unmodifiableMap(all);
    }

    private int length() {
        int length = small();
        if (length < 0 || length > bytes.length - at) {
            throw new IllegalArgumentException("unexpected end of data");
        }
        return length;
    }
}
