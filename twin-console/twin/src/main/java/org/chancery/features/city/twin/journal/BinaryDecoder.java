package org.chancery.features.city.twin.journal;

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

/** Reads the output of a {@link BinaryEncoder}. Invalid input causes a {@link RuntimeException}. Not thread-safe. */
public final class BinaryDecoder {

    private final byte[] bytes;
    private int position;

    public BinaryDecoder(byte[] bytes) {
        this.bytes = bytes;
    }

    /** @param maxBytes the maximum decompressed size */
    static BinaryDecoder inflate(byte[] deflated, int maxBytes) {
        Inflater inflater = new Inflater();
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated), inflater, 1 << 14)) {
            byte[] bytes = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw new IllegalArgumentException("more than " + maxBytes + " bytes");
            }
            return new BinaryDecoder(bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException("corrupt compressed data", e);
        } finally {
            inflater.end();
        }
    }

    public boolean hasMore() {
        return position < bytes.length;
    }

    public long readLong() {
        long zigzag = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[position++];
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
    }

    public int readInt() {
        return Math.toIntExact(readLong());
    }

    public Object readValue() {
        int kind = readInt();
        return switch (kind) {
            case BinaryEncoder.ENCRYPTED -> new EncryptedReadingValue(readInt(), new Hash(readBytes()), readBytes());
            case BinaryEncoder.TEXT -> readString();
            case BinaryEncoder.DOUBLE -> Double.longBitsToDouble(readLong());
            default -> readLong() / BinaryEncoder.SCALES[kind - BinaryEncoder.DECIMAL];
        };
    }

    String readString() {
        int length = readLength();
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    byte[] readBytes() {
        int length = readLength();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    Instant readInstant() {
        return Instant.ofEpochSecond(readLong(), readLong());
    }

    <T> List<T> readList(Supplier<T> reader) {
        List<T> items = new ArrayList<>();
        for (int remaining = readLength(); remaining > 0; remaining--) {
            items.add(reader.get());
        }
        return Collections.unmodifiableList(items);
    }

    /** Reads a map, preserving its order. */
    <V> Map<String, V> readMap(Supplier<V> reader) {
        Map<String, V> items = new LinkedHashMap<>();
        for (int remaining = readLength(); remaining > 0; remaining--) {
            items.put(readString(), reader.get());
        }
        return items.isEmpty() ? Map.of() : Collections.unmodifiableMap(items);
    }

    private int readLength() {
        int length = readInt();
        if (length < 0 || length > bytes.length - position) {
            throw new IllegalArgumentException("unexpected end of data");
        }
        return length;
    }
}
