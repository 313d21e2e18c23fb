package org.chancery.engine.rowimage;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Encodes UUIDs compactly. The engine's ids are time-based (RFC 9562 §5.1), so most ids in a record differ only in
 * their timestamp. Each is written as a generator index (for its lower half) and a time delta, in 100 ns, from the
 * newest or the previous id, whichever is closer. Other ids are written in full.
 *
 * <p>Stateful: writer and reader each use one instance per record and must process the same ids in the same order.
 */
final class UuidDeltaCodec {

    /** Length of an id's canonical text. */
    static final int TEXT_LENGTH = 36;

    private static final int LITERAL = 0;
    private static final int AFTER_NEWEST = 1;
    private static final int AFTER_LAST = 2;
    private static final int ENCODING_COUNT = 3;

    /** Time-based ids count from the Gregorian reform, 1582-10-15. */
    private static final long EPOCH_TICKS = 0x01B21DD213814000L;

    private static final long TICKS_PER_MICRO = 10;

    private final List<Long> generators = new ArrayList<>();
    private long newest;
    private long last;

    /** @param baseMicros the record's time in microseconds since the epoch */
    UuidDeltaCodec(long baseMicros) {
        newest = baseMicros * TICKS_PER_MICRO + EPOCH_TICKS;
        last = newest;
    }

    /** Returns whether the text ends, from this index, with a canonical lower-case UUID. Only that form round-trips. */
    static boolean isId(String text, int from) {
        for (int i = 0; i < TEXT_LENGTH; i++) {
            char c = text.charAt(from + i);
            boolean dash = i == 8 || i == 13 || i == 18 || i == 23;
            if (dash ? c != '-' : (c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return true;
    }

    void write(String text, RowImageWriter out) {
        UUID id = UUID.fromString(text);
        if (!isTimeBased(id)) {
            out.writeVarint(LITERAL);
            out.writeFixedLong(id.getMostSignificantBits());
            out.writeFixedLong(id.getLeastSignificantBits());
            return;
        }
        long time = id.timestamp();
        boolean toLast = Math.abs(time - last) < Math.abs(time - newest);
        int generator = generators.indexOf(id.getLeastSignificantBits());
        out.writeVarint((generator + 1L) * ENCODING_COUNT + (toLast ? AFTER_LAST : AFTER_NEWEST));
        if (generator < 0) {
            generators.add(id.getLeastSignificantBits());
            out.writeFixedLong(id.getLeastSignificantBits());
        }
        out.writeSigned(time - (toLast ? last : newest));
        advance(time);
    }

    String read(RowImageReader in) {
        long tag = in.readVarint();
        if (tag == LITERAL) {
            return new UUID(in.readFixedLong(), in.readFixedLong()).toString();
        }
        long generator = tag / ENCODING_COUNT - 1;
        if (generator >= generators.size() || tag % ENCODING_COUNT == LITERAL) {
            throw new IllegalArgumentException("corrupt id");
        }
        if (generator < 0) {
            generators.add(in.readFixedLong());
            generator = generators.size() - 1L;
        }
        long time = in.readSigned() + (tag % ENCODING_COUNT == AFTER_LAST ? last : newest);
        advance(time);
        return new UUID(mostSignificantBits(time), generators.get((int) generator)).toString();
    }

    private void advance(long time) {
        last = time;
        newest = Math.max(newest, time);
    }

    private static boolean isTimeBased(UUID id) {
        return id.version() == 1
                && id.variant() == 2
                && mostSignificantBits(id.timestamp()) == id.getMostSignificantBits();
    }

    /** Returns the upper half of a time-based UUID: low time bits, middle bits, version, high bits. */
    private static long mostSignificantBits(long time) {
        return time << 32 | (time >>> 16 & 0xFFFF0000L) | 0x1000L | time >>> 48 & 0x0FFFL;
    }
}
