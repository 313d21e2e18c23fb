package org.chancery.audit.witness;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Sha256;

/**
 * An open-addressing index from a name to its latest record. It has a name for every case that ever ended, so a slot
 * takes only 16 bytes and holds only a tag of the name. The caller reads the records to tell names with the same tag
 * apart. Not thread-safe.
 */
final class CheckerRecordIndex {

    /** Length of a hashed name. */
    static final int KEY_BYTES = 16;

    private static final int TAG_BITS = 29;
    private static final long TAG_MASK = (1L << TAG_BITS) - 1;

    /** Largest indexable file: 32 GB. */
    static final long MAX_OFFSET = (1L << Long.SIZE - TAG_BITS) - 2;

    /** Per slot, the offset plus one and then the tag; 0 if the slot is free. */
    private long[] slots = new long[1_024];

    private long[] checksums = new long[slots.length];
    private int size;

    /**
     * The location of a record.
     *
     * @param offset its file offset
     * @param checksum {@link #checksum} of the whole record
     */
    record Location(long offset, long checksum) {}

    /** Hashes a name's UTF-16 units, so that even names with invalid Unicode stay distinct. */
    static byte[] key(String name) {
        ByteBuffer units = ByteBuffer.allocate(Character.BYTES * name.length());
        units.asCharBuffer().put(name);
        return Arrays.copyOf(Sha256.of(units.array()), KEY_BYTES);
    }

    /** Returns the first eight bytes of a record's SHA-256. */
    static long checksum(byte[] record) {
        return ByteBuffer.wrap(Sha256.of(record)).getLong();
    }

    /** Returns the locations of all names with this key's tag; rarely more than one. */
    List<Location> findCandidates(byte[] key) {
        List<Location> candidates = new ArrayList<>();
        long tag = tag(key);
        for (int slot = firstSlot(tag); slots[slot] != 0; slot = (slot + 1) % slots.length) {
            if ((slots[slot] & TAG_MASK) == tag) {
                candidates.add(new Location((slots[slot] >>> TAG_BITS) - 1, checksums[slot]));
            }
        }
        return candidates;
    }

    /** @param previous the candidate that has the same name, if any */
    void put(byte[] key, Optional<Location> previous, Location location) {
        if (8L * size >= 7L * slots.length) {
            grow();
        }
        store(previous.map(old -> pack(key, old)).orElse(0L), pack(key, location), location.checksum());
        size += previous.isEmpty() ? 1 : 0;
    }

    int size() {
        return size;
    }

    private void store(long replaced, long packed, long checksum) {
        int slot = firstSlot(packed & TAG_MASK);
        while (slots[slot] != replaced && slots[slot] != 0) {
            slot = (slot + 1) % slots.length;
        }
        slots[slot] = packed;
        checksums[slot] = checksum;
    }

    private void grow() {
        long[] oldSlots = slots;
        long[] oldChecksums = checksums;
        slots = new long[Math.addExact(slots.length, slots.length / 4)];
        checksums = new long[slots.length];
        for (int old = 0; old < oldSlots.length; old++) {
            if (oldSlots[old] != 0) {
                store(0, oldSlots[old], oldChecksums[old]);
            }
        }
    }

    private int firstSlot(long tag) {
        return (int) (tag * slots.length >>> TAG_BITS);
    }

    private static long pack(byte[] key, Location location) {
        return (location.offset() + 1) << TAG_BITS | tag(key);
    }

    private static long tag(byte[] key) {
        return ByteBuffer.wrap(key).getLong() & TAG_MASK;
    }
}
