package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Records how much of the journal was fsynced. Corruption after the marker is a torn tail, which is truncated and
 * reapplied by Raft. Corruption before it is damage, and the store fails to open.
 *
 * <p>File {@code synced}: {@code u64 base, u64 length, u32 CRC32C}, big-endian.
 *
 * @param base number of leaves in tiles when the journal was created
 * @param length fsynced bytes of that journal
 */
record JournalSyncMarker(long base, long length) {

    private static final int BYTES = 20;

    void write(DiskIo disk, Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(base).putLong(length);
        disk.writeAtomically(file, List.of(bytes.putInt(checksum(bytes.array())).array()));
    }

    /** Empty if nothing was ever synced. */
    static Optional<JournalSyncMarker> read(Path directory, Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        byte[] bytes = Files.readAllBytes(file);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length != BYTES || in.getInt(BYTES - 4) != checksum(bytes)) {
            throw StoreErrors.damaged(directory, file, 0, "its checksum does not match");
        }
        return Optional.of(new JournalSyncMarker(in.getLong(), in.getLong()));
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, BYTES - 4);
        return (int) crc.getValue();
    }
}
