package org.chancery.audit.witness;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.ledger.Sha256;

/**
 * An open-addressing index from a name to its latest record, for millions of names. Each takes 32 bytes: half of the
 * name's SHA-256, the location, and eight bytes of the value's SHA-256. Not thread-safe.
 */
final class CheckerRecordIndex {

    /** Length of a hashed name. */
    static final int KEY_BYTES = 16;

    /** Largest indexable record: 256 MB. */
    static final int MAX_LENGTH = (1 << 28) - 1;

    /** Largest indexable file: 32 GB. */
    static final long MAX_OFFSET = (1L << 35) - 1;

    private static final int WIDTH = 4;
    private static final int LENGTH_BITS = 28;

    /** Four longs per slot: the two key halves, the packed offset and length plus one (0 if free), and the checksum. */
    private long[] slots = new long[WIDTH << 10];

    private int size;

    /**
     * The location of a record.
     *
     * @param offset its file offset
     * @param length length of its value
     * @param checksum {@link #checksum} of its value
     */
    record Location(long offset, int length, long checksum) {}

    /** Hashes a name's UTF-16 units, so that even names with invalid Unicode stay distinct. */
    static byte[] key(String name) {
        ByteBuffer units = ByteBuffer.allocate(Character.BYTES * name.length());
        units.asCharBuffer().put(name);
        return Arrays.copyOf(Sha256.of(units.array()), KEY_BYTES);
    }

    /** Returns the first eight bytes of a value's SHA-256. */
    static long checksum(byte[] value) {
        return ByteBuffer.wrap(Sha256.of(value)).getLong();
    }

    Optional<Location> get(byte[] key) {
        int slot = findSlot(slots, longAt(key, 0), longAt(key, Long.BYTES));
        return slots[slot + 2] == 0 ? Optional.empty() : Optional.of(locationAt(slot));
    }

    private Location locationAt(int slot) {
        long packed = slots[slot + 2] - 1;
        return new Location(packed >>> LENGTH_BITS, (int) (packed & MAX_LENGTH), slots[slot + 3]);
    }

    /** @return the previous location, if any */
    Optional<Location> put(byte[] key, Location location) {
        if (8L * size >= 7L * (slots.length / WIDTH)) {
            grow();
        }
        long high = longAt(key, 0);
        long low = longAt(key, Long.BYTES);
        int slot = findSlot(slots, high, low);
        Optional<Location> previous = slots[slot + 2] == 0 ? Optional.empty() : Optional.of(locationAt(slot));
        size += previous.isEmpty() ? 1 : 0;
        slots[slot] = high;
        slots[slot + 1] = low;
        slots[slot + 2] = (location.offset() << LENGTH_BITS | location.length()) + 1;
        slots[slot + 3] = location.checksum();
        return previous;
    }

    int size() {
        return size;
    }

    /** Grows by only a quarter, because the index has a name for every case that ever ended. */
    private void grow() {
        int count = slots.length / WIDTH;
        long[] grown = new long[Math.multiplyExact(count + count / 4, WIDTH)];
        for (int old = 0; old < slots.length; old += WIDTH) {
            if (slots[old + 2] != 0) {
                System.arraycopy(slots, old, grown, findSlot(grown, slots[old], slots[old + 1]), WIDTH);
            }
        }
        slots = grown;
    }

    /** The slot of this key, or the free one where it belongs. */
    private static int findSlot(long[] slots, long high, long low) {
        int count = slots.length / WIDTH;
        int at = Math.floorMod(low, count);
        while (slots[WIDTH * at + 2] != 0 && (slots[WIDTH * at] != high || slots[WIDTH * at + 1] != low)) {
            at = (at + 1) % count;
        }
        return WIDTH * at;
    }

    private static long longAt(byte[] key, int from) {
        return ByteBuffer.wrap(key).getLong(from);
    }
}
