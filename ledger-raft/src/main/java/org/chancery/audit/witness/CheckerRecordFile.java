package org.chancery.audit.witness;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.audit.witness.CheckerRecordIndex.Location;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.DiskIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only key-value file for checker state. Each record is {@code length (4 bytes), hashed name (16), value},
 * and the last record of a name wins. An existing file is trusted only as far as the witness signed it
 * ({@link Extent}). Every later read is verified against a checksum in the in-memory index.
 */
final class CheckerRecordFile implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckerRecordFile.class);

    private static final int HEADER_BYTES = Integer.BYTES + CheckerRecordIndex.KEY_BYTES;

    /** A file is compacted when more than half of it, and more than this, is obsolete. */
    private static final long MIN_GARBAGE_BYTES = 1 << 20;

    private static final int MAX_VALUE_BYTES = 256 << 20;
    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * The file prefix that the witness signs.
     *
     * @param digest SHA-256 of its first {@code length} bytes
     */
    record Extent(String file, long length, Hash digest) {}

    private record StoredValue(Location location, byte[] key, byte[] payload) {}

    private final Path file;
    private final DiskIo disk;
    private final CheckerRecordIndex index = new CheckerRecordIndex();
    private final MessageDigest digest = Sha256.newDigest();
    private final RandomAccessFile in;
    private DiskIo.OutputFile out;
    private long length;
    private long liveBytes;
    private boolean broken;

    private CheckerRecordFile(Path file, DiskIo disk) throws IOException {
        this.file = file;
        this.disk = disk;
        this.in = new RandomAccessFile(file.toFile(), "r");
    }

    /** Creates an empty file. */
    static CheckerRecordFile create(Path file, DiskIo disk) throws IOException {
        disk.create(file).close();
        disk.syncDirectory(file.getParent());
        CheckerRecordFile records = new CheckerRecordFile(file, disk);
        records.out = disk.openForAppend(file);
        return records;
    }

    /**
     * Opens an existing file up to its signed extent.
     *
     * @throws IOException if it does not match the extent
     */
    static CheckerRecordFile open(Path directory, Extent extent, DiskIo disk) throws IOException {
        CheckerRecordFile records = new CheckerRecordFile(directory.resolve(extent.file()), disk);
        try {
            records.load(extent);
            if (Files.size(records.file) > extent.length()) {
                disk.truncate(records.file, extent.length()); // drop anything written after the last snapshot
            }
            records.out = disk.openForAppend(records.file);
            return records;
        } catch (IOException | RuntimeException e) {
            records.close();
            throw e;
        }
    }

    private void load(Extent extent) throws IOException {
        if (Files.size(file) < extent.length()) {
            throw new IOException(file + " is truncated");
        }
        try (DataInputStream data = new DataInputStream(
                new DigestInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), digest))) {
            while (length < extent.length()) {
                int payload = data.readInt();
                if (payload < 0 || payload > extent.length() - length - HEADER_BYTES) {
                    throw new IOException(file + " is damaged at byte " + length);
                }
                byte[] key = data.readNBytes(CheckerRecordIndex.KEY_BYTES);
                addToIndex(key, find(key), encode(key, data.readNBytes(payload)));
            }
        }
        if (!extent().digest().equals(extent.digest())) {
            throw new IOException(file + " does not match its snapshot");
        }
    }

    private void addToIndex(byte[] key, Optional<StoredValue> previous, byte[] record) {
        index.put(key, previous.map(StoredValue::location), new Location(length, CheckerRecordIndex.checksum(record)));
        liveBytes += record.length
                - previous.map(old -> HEADER_BYTES + old.payload().length).orElse(0);
        length += record.length;
    }

    private static byte[] encode(byte[] key, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putInt(payload.length)
                .put(key)
                .put(payload)
                .array();
    }

    /** Returns the latest value stored under this name. */
    synchronized Optional<byte[]> get(String name) {
        return find(CheckerRecordIndex.key(name)).map(StoredValue::payload);
    }

    private Optional<StoredValue> find(byte[] key) {
        return index.findCandidates(key).stream()
                .map(this::read)
                .filter(stored -> Arrays.equals(stored.key(), key))
                .findFirst();
    }

    private StoredValue read(Location location) {
        try {
            byte[] header = new byte[HEADER_BYTES];
            in.seek(location.offset());
            in.readFully(header);
            int size = ByteBuffer.wrap(header).getInt();
            if (size >= 0 && size <= Math.min(MAX_VALUE_BYTES, length - location.offset() - HEADER_BYTES)) {
                byte[] key = Arrays.copyOfRange(header, Integer.BYTES, HEADER_BYTES);
                byte[] payload = new byte[size];
                in.readFully(payload);
                if (CheckerRecordIndex.checksum(encode(key, payload)) == location.checksum()) {
                    return new StoredValue(location, key, payload);
                }
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The checker state in " + file + " cannot be read", e);
        }
        throw new CheckerStateStore.StateMismatchException(file + " was altered at byte " + location.offset());
    }

    /** Stores a value without syncing. */
    synchronized void put(String name, byte[] payload) {
        put(CheckerRecordIndex.key(name), payload);
    }

    private void put(byte[] key, byte[] payload) {
        if (broken || payload.length > MAX_VALUE_BYTES || length > CheckerRecordIndex.MAX_OFFSET) {
            throw new LedgerException.Unavailable("No more checker state can be stored in " + file);
        }
        Optional<StoredValue> previous = find(key);
        byte[] record = encode(key, payload);
        try {
            out.write(record);
        } catch (IOException e) {
            rollBack();
            throw new LedgerException.Unavailable("Cannot store checker state in " + file, e);
        }
        digest.update(record);
        addToIndex(key, previous, record);
    }

    /** Truncates a partly written record. */
    private void rollBack() {
        try {
            out.close();
            disk.truncate(file, length);
            out = disk.openForAppend(file);
        } catch (IOException e) {
            broken = true;
            LOG.warn("No longer writing to {}; the checker keeps its state in memory: {}", file, e.toString());
        }
    }

    /** Syncs the file and returns its durable extent. */
    synchronized Extent sync() throws IOException {
        if (broken) {
            throw new IOException(file + " cannot be written");
        }
        out.sync();
        return extent();
    }

    private Extent extent() {
        try {
            MessageDigest soFar = (MessageDigest) digest.clone();
            return new Extent(file.getFileName().toString(), length, new Hash(soFar.digest()));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
        }
    }

    synchronized boolean needsCompaction() {
        return length - liveBytes > Math.max(liveBytes, MIN_GARBAGE_BYTES);
    }

    /** Copies the live records to an empty file. */
    synchronized void copyTo(CheckerRecordFile target) throws IOException {
        try (DataInputStream data =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            for (long offset = 0; offset < length; ) {
                int size = data.readInt();
                if (size < 0 || size > length - offset - HEADER_BYTES) {
                    throw new CheckerStateStore.StateMismatchException(file + " was altered at byte " + offset);
                }
                byte[] key = data.readNBytes(CheckerRecordIndex.KEY_BYTES);
                byte[] payload = data.readNBytes(size);
                // An altered record is not copied, which the count below reveals.
                if (index.findCandidates(key)
                        .contains(new Location(offset, CheckerRecordIndex.checksum(encode(key, payload))))) {
                    target.put(key, payload);
                }
                offset += HEADER_BYTES + size;
            }
        }
        if (target.index.size() != index.size()) {
            throw new CheckerStateStore.StateMismatchException(file + " was altered");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        in.close();
        if (out != null) {
            out.close();
        }
    }
}
