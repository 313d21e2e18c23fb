package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * A memory-mapped hash table of the record ids of {@link RecordIdIndex#GROUP_SIZE} leaves. Format, big-endian: {@code
 * u64 magic, u64 first leaf, 65,537 × u32 number of the bucket's first row, 65,536 × (u64 u64 id, u32 leaf − first
 * leaf), u32 CRC32C}. The first leaf is included so that a misplaced file is detected.
 */
final class RecordIdFile {

    private static final long MAGIC = 0x6368616e6365_0201L;
    private static final int BUCKETS = RecordIdIndex.GROUP_SIZE;
    private static final int TABLE = 16;
    private static final int ROWS = TABLE + 4 * (BUCKETS + 1);
    private static final int ROW_BYTES = 20;
    private static final int BYTES = ROWS + ROW_BYTES * RecordIdIndex.GROUP_SIZE + 4;

    private final ByteBuffer bytes;
    private final long firstLeaf;

    private RecordIdFile(ByteBuffer bytes) {
        this.bytes = bytes;
        this.firstLeaf = bytes.getLong(8);
    }

    static byte[] encode(long firstLeaf, Map<UUID, Long> ids) {
        if (ids.size() != RecordIdIndex.GROUP_SIZE) {
            throw new IllegalArgumentException(
                    "a group has " + RecordIdIndex.GROUP_SIZE + " ids, these are " + ids.size());
        }
        int[] starts = new int[BUCKETS + 1];
        ids.keySet().forEach(id -> starts[bucket(id) + 1]++);
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            starts[bucket + 1] += starts[bucket];
        }
        ByteBuffer out = ByteBuffer.allocate(BYTES).putLong(MAGIC).putLong(firstLeaf);
        Arrays.stream(starts).forEach(out::putInt);
        int[] next = starts.clone();
        UUID[] inLeafOrder = new UUID[RecordIdIndex.GROUP_SIZE]; // keeps the file deterministic
        ids.forEach((id, leaf) -> inLeafOrder[(int) (leaf - firstLeaf)] = id);
        for (int leaf = 0; leaf < RecordIdIndex.GROUP_SIZE; leaf++) {
            UUID id = inLeafOrder[leaf];
            out.position(ROWS + ROW_BYTES * next[bucket(id)]++);
            out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            out.putInt(leaf);
        }
        return out.putInt(BYTES - 4, checksum(out.duplicate())).array();
    }

    /** Opens the file; empty if it is missing or invalid. */
    static Optional<RecordIdFile> open(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) != BYTES) {
            return Optional.empty();
        }
        ByteBuffer bytes;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, BYTES);
        }
        boolean valid = bytes.getLong(0) == MAGIC && bytes.getInt(BYTES - 4) == checksum(bytes.duplicate());
        return valid ? Optional.of(new RecordIdFile(bytes)) : Optional.empty();
    }

    long firstLeaf() {
        return firstLeaf;
    }

    Optional<Long> find(UUID id) {
        int bucket = bucket(id);
        // The mapped file may have been corrupted since it was opened, so clamp the row range.
        int end = Math.min(bytes.getInt(TABLE + 4 * (bucket + 1)), RecordIdIndex.GROUP_SIZE);
        for (int row = Math.max(bytes.getInt(TABLE + 4 * bucket), 0); row < end; row++) {
            int at = ROWS + ROW_BYTES * row;
            if (bytes.getLong(at) == id.getMostSignificantBits()
                    && bytes.getLong(at + 8) == id.getLeastSignificantBits()) {
                return Optional.of(firstLeaf + bytes.getInt(at + 16));
            }
        }
        return Optional.empty();
    }

    /** Mixes the bits, because time-ordered ids share a prefix. */
    private static int bucket(UUID id) {
        long mixed =
                (id.getMostSignificantBits() ^ Long.rotateLeft(id.getLeastSignificantBits(), 32)) * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> 48);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.position(0).limit(BYTES - 4));
        return (int) crc.getValue();
    }
}
