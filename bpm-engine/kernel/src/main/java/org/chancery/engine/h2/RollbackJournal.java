package org.chancery.engine.h2;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a file, byte for byte, to its last savepoint. The original bytes are synced to the journal before they are
 * overwritten or truncated. Appended bytes need no journal entry.
 *
 * <p>Each journal record consists of a position (8 bytes), a length (4), the data, and a CRC-32C (4) of all three. In
 * the first record, the position is the file's length and the data is the savepoint number. Thread-safe.
 */
final class RollbackJournal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RollbackJournal.class);

    private static final int BLOCK = 4_096;
    private static final int MAX_BLOCKS_PER_RECORD = 1_024;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    private final Path path;
    private final BitSet savedBlocks = new BitSet();
    /** {@code null} while there is no savepoint. */
    private FileChannel journal;

    private long length;
    private boolean dirty = true;

    /** Starts without a savepoint. An existing journal file is left in place until the first one. */
    RollbackJournal(Path path) {
        this.path = path;
    }

    /**
     * Atomically makes the file's current content the savepoint.
     *
     * @param number the value that {@link #rollBack} will return
     */
    synchronized void createSavepoint(FileChannel file, long number) throws IOException {
        file.force(true);
        long size = file.size();
        Path next = path.resolveSibling(path.getFileName() + ".new");
        try (FileChannel first = FileChannel.open(next, CREATE, TRUNCATE_EXISTING, WRITE)) {
            append(first, size, ByteBuffer.allocate(Long.BYTES).putLong(0, number));
        }
        try {
            close();
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
            CleanShutdownMarker.sync(path.getParent());
            journal = FileChannel.open(path, WRITE);
        } catch (IOException e) {
            abandon(e);
        }
        savedBlocks.clear();
        length = size;
        dirty = journal == null;
    }

    /** Returns whether the file was written since the savepoint, or there is no savepoint. */
    synchronized boolean isDirty() {
        return dirty;
    }

    synchronized int write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        saveOriginalBlocks(file, position, position + bytes.remaining());
        return file.write(bytes, position);
    }

    synchronized void truncate(FileChannel file, long size) throws IOException {
        saveOriginalBlocks(file, size, Long.MAX_VALUE);
        file.truncate(size);
    }

    private void saveOriginalBlocks(FileChannel file, long from, long to) throws IOException {
        dirty = true;
        if (journal == null || from >= length) {
            return;
        }
        int end = Math.toIntExact(Math.ceilDiv(Math.min(to, length), BLOCK));
        try {
            for (int first = savedBlocks.nextClearBit((int) (from / BLOCK));
                    first < end;
                    first = savedBlocks.nextClearBit(first)) {
                int nextSaved = savedBlocks.nextSetBit(first);
                int after = Math.min(Math.min(end, first + MAX_BLOCKS_PER_RECORD), nextSaved < 0 ? end : nextSaved);
                long position = (long) first * BLOCK;
                append(journal, position, read(file, position, (int)
                        (Math.min((long) after * BLOCK, length) - position)));
                savedBlocks.set(first, after);
            }
        } catch (IOException e) {
            abandon(e);
        }
    }

    /**
     * Deletes the journal, so that an in-place write can proceed on a full disk without leaving an incomplete journal.
     */
    private void abandon(IOException cause) throws IOException {
        delete();
        LOG.warn(
                "{} cannot be written ({}). Nothing is lost; if this node crashes in the meantime, its database is"
                        + " rebuilt from the ledger",
                path,
                cause.toString());
    }

    /** Durably discards the savepoint. */
    synchronized void delete() throws IOException {
        Files.deleteIfExists(path);
        CleanShutdownMarker.sync(path.getParent());
        close();
    }

    /** Appends and syncs a record, so only the last record can be torn. */
    private static void append(FileChannel journal, long position, ByteBuffer bytes) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + bytes.remaining() + Integer.BYTES);
        record.putLong(position).putInt(bytes.remaining()).put(bytes);
        record.putInt(checksum(record.slice(0, record.position()))).flip();
        writeAll(journal, record, journal.size());
        journal.force(false);
    }

    /**
     * Restores the file to the journal's savepoint. Safe to repeat after a crash.
     *
     * @return the savepoint number; empty if the journal is missing or corrupt
     */
    static OptionalLong rollBack(Path path, FileChannel file) throws IOException {
        if (Files.notExists(path)) {
            return OptionalLong.empty();
        }
        try (FileChannel journal = FileChannel.open(path, READ)) {
            ByteBuffer first = readRecord(journal, 0);
            if (first == null || first.limit() != HEADER_BYTES + Long.BYTES) {
                return OptionalLong.empty();
            }
            long at = first.limit() + Integer.BYTES;
            for (ByteBuffer next = readRecord(journal, at); next != null; next = readRecord(journal, at)) {
                writeAll(file, next.slice(HEADER_BYTES, next.limit() - HEADER_BYTES), next.getLong(0));
                at += next.limit() + Integer.BYTES;
            }
            if (!isTornEnd(journal, at) || file.size() < first.getLong(0)) {
                return OptionalLong.empty();
            }
            file.truncate(first.getLong(0)).force(true);
            return OptionalLong.of(first.getLong(HEADER_BYTES));
        }
    }

    /** Returns whether the remainder may be one torn record. If so, its range in the file is still unchanged. */
    private static boolean isTornEnd(FileChannel journal, long at) throws IOException {
        long remaining = journal.size() - at - HEADER_BYTES - Integer.BYTES;
        int declaredLength =
                remaining <= 0 ? 0 : read(journal, at, HEADER_BYTES).getInt(Long.BYTES);
        return remaining
                <= (declaredLength > 0 && declaredLength <= MAX_BLOCKS_PER_RECORD * BLOCK
                        ? declaredLength
                        : MAX_BLOCKS_PER_RECORD * BLOCK);
    }

    /** @return the record without its checksum; {@code null} if it is incomplete or corrupt */
    private static ByteBuffer readRecord(FileChannel journal, long at) throws IOException {
        long available = journal.size() - at - HEADER_BYTES - Integer.BYTES;
        int size = available <= 0 ? 0 : read(journal, at, HEADER_BYTES).getInt(Long.BYTES);
        if (size <= 0 || size > Math.min(available, MAX_BLOCKS_PER_RECORD * BLOCK)) {
            return null;
        }
        ByteBuffer all = read(journal, at, HEADER_BYTES + size + Integer.BYTES);
        return checksum(all.slice(0, HEADER_BYTES + size)) == all.getInt(HEADER_BYTES + size)
                ? all.slice(0, HEADER_BYTES + size)
                : null;
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static ByteBuffer read(FileChannel channel, long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("end of file before byte " + (position + size));
            }
        }
        return bytes.flip();
    }

    private static void writeAll(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, position + bytes.position());
        }
    }

    /** Leaves the journal on disk, so the file must not be written afterwards. */
    @Override
    public synchronized void close() throws IOException {
        FileChannel open = journal;
        journal = null;
        if (open != null) {
            open.close();
        }
    }
}
