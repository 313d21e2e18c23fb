package org.chancery.ledger.raft.subjectkeys;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.raft.storage.DataFiles;

/**
 * The subject keys and erasure tombstones as of one Raft entry. Saved keys stay in their file, so memory holds only an
 * index of its blocks, a cache, and the changes since {@link #save}.
 *
 * <p>Thread-safe; look-ups continue during a save. Methods that read the file throw
 * {@link LedgerException.DamagedStore} if it has been altered, and never report a key as absent instead.
 */
public final class SubjectKeyTable {

    private static final int MAX_CACHED_SUBJECTS = 20_000;
    private static final byte[] ERASED = {};

    /** Reading the maps needs this lock or the table's monitor. Changing them needs both, except for the cache. */
    private final Object lookupLock = new Object();

    private final SortedMap<String, byte[]> unsaved = new TreeMap<>();
    private final NavigableMap<String, Block> blocksByFirstSubject = new TreeMap<>();
    private final Map<String, Optional<byte[]>> cache = new HashMap<>();
    private final CompletableFuture<LedgerException> damage = new CompletableFuture<>();
    private volatile TermIndex applied = TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX);

    private record Block(Path file, long offset, int length, int checksum) {

        static int checksum(byte[] bytes) {
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            return (int) crc.getValue();
        }
    }

    /** Opens a saved table and verifies its digest; the table is empty if there is no such file. */
    static SubjectKeyTable open(Path file) {
        SubjectKeyTable table = new SubjectKeyTable();
        try {
            if (Files.exists(file)) {
                table.applied = readIndex(file, file, table.blocksByFirstSubject);
            }
            return table;
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }

    /** @param target the name that the file will have when its blocks are read */
    private static TermIndex readIndex(Path file, Path target, Map<String, Block> index) throws IOException {
        try (InputStream in = new BufferedInputStream(new FileInputStream(file.toFile()))) {
            return SubjectKeyCodec.read(
                    in,
                    (block, offset) -> index.put(
                            SubjectKeyCodec.firstSubject(block),
                            new Block(target, offset, block.length, Block.checksum(block))));
        } catch (IllegalArgumentException e) {
            throw damaged(file, 0, e.getMessage());
        }
    }

    private static LedgerException damaged(Path file, long offset, String description) {
        return new LedgerException.DamagedStore(
                file.toString(),
                offset,
                description,
                "Nothing was changed; this voter will not use it. If the other voters are healthy, move this file away"
                        + " and restart: the voter copies the subject key table from them. Then destroy the"
                        + " file: a later erasure does not reach the keys in it");
    }

    /**
     * Loads a whole table into memory.
     *
     * @throws IllegalArgumentException if the bytes are corrupt or of another version
     */
    public static SubjectKeyTable decode(byte[] bytes) {
        SubjectKeyTable table = new SubjectKeyTable();
        List<byte[]> blocks = new ArrayList<>();
        try {
            table.applied = SubjectKeyCodec.read(new ByteArrayInputStream(bytes), (block, offset) -> blocks.add(block));
            for (byte[] block : blocks) {
                table.unsaved.putAll(SubjectKeyCodec.decodeBlock(block));
            }
            return table;
        } catch (IOException e) {
            throw new IllegalArgumentException("it has a malformed block", e);
        }
    }

    /** Encodes the table with its checksum. */
    public synchronized byte[] encode() {
        return encode(applied);
    }

    /** Encodes the keys as the snapshot at this position of a new Raft log. */
    public synchronized byte[] encodeForNewGroup(long term, long index) {
        return encode(TermIndex.valueOf(term, index));
    }

    private byte[] encode(TermIndex position) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(bytes, position);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Merges the changes into the blocks that they belong to, and copies the other blocks. */
    private void write(OutputStream out, TermIndex position) throws IOException {
        SubjectKeyCodec.Encoder encoder = new SubjectKeyCodec.Encoder(out, position);
        if (blocksByFirstSubject.isEmpty()) {
            encoder.writeKeys(unsaved);
        }
        String from = "";
        for (Map.Entry<String, Block> block : blocksByFirstSubject.entrySet()) {
            String to = blocksByFirstSubject.higherKey(block.getKey());
            SortedMap<String, byte[]> changes = to == null ? unsaved.tailMap(from) : unsaved.subMap(from, to);
            byte[] bytes = read(block.getValue());
            if (changes.isEmpty()) {
                encoder.writeBlock(bytes);
            } else {
                SortedMap<String, byte[]> keys = SubjectKeyCodec.decodeBlock(bytes);
                changes.forEach((subject, key) -> keys.merge(subject, key, SubjectKeyTable::merge));
                encoder.writeKeys(keys);
            }
            from = to;
        }
        encoder.finish();
    }

    /** A subject keeps its first key, or its tombstone, unless the change is an erasure. */
    private static byte[] merge(byte[] saved, byte[] change) {
        return change != null && change.length == 0 ? ERASED : saved;
    }

    /**
     * Replaces the file durably, and drops the keys from memory. After a failure, the table has the same content.
     *
     * @return the last Raft entry that the file includes
     */
    synchronized TermIndex save(Path file) throws IOException {
        Path temporary = DataFiles.writeTemporary(file, out -> write(out, applied), true);
        SortedMap<String, Block> index = new TreeMap<>();
        readIndex(temporary, file, index);
        synchronized (lookupLock) {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            replaceContent(index, Map.of());
        }
        DataFiles.syncDirectory(file.toAbsolutePath().getParent());
        return applied;
    }

    /** Returns whether a {@linkplain #decode decoded} table differs from this one only by new keys and allowed erasures. */
    boolean isKeptBy(SubjectKeyTable other, Predicate<String> mayErase) {
        SortedMap<String, byte[]> own = decode(encode()).unsaved;
        return own.isEmpty()
                || other.unsaved.keySet().containsAll(own.keySet())
                        && other.unsaved.entrySet().stream()
                                .allMatch(copied -> Arrays.equals(copied.getValue(), own.get(copied.getKey()))
                                        || (copied.getValue().length == 0
                                                ? mayErase.test(copied.getKey())
                                                : !own.containsKey(copied.getKey())
                                                        && copied.getValue().length == SubjectKeyChange.KEY_BYTES));
    }

    /**
     * Some consecutive subjects of the table.
     *
     * @param applied the index of the last Raft entry that the table included
     * @param digest of those subjects, with their keys and tombstones
     * @param next the subject that follows them; empty at the end of the table
     */
    public record Slice(long applied, Hash digest, String next) {}

    /** Returns the first subjects from this one on, up to a limit. */
    synchronized Slice slice(String from, int limit) {
        SortedMap<String, byte[]> keys = new TreeMap<>();
        try {
            String first = Objects.requireNonNullElse(blocksByFirstSubject.floorKey(from), from);
            for (Block block : blocksByFirstSubject.tailMap(first).values()) {
                if (keys.size() > limit) {
                    break;
                }
                keys.putAll(SubjectKeyCodec.decodeBlock(read(block)).tailMap(from));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        unsaved.tailMap(from).entrySet().stream()
                .limit(limit + 1L)
                .forEach(change -> keys.merge(change.getKey(), change.getValue(), SubjectKeyTable::merge));
        String listing = keys.entrySet().stream()
                .limit(limit)
                .map(key -> Sha256.base64Url(SubjectKeyCodec.toBytes(key.getKey())) + Sha256.base64Url(key.getValue()))
                .collect(Collectors.joining());
        return new Slice(
                applied.getIndex(),
                new Hash(Sha256.of(listing)),
                keys.keySet().stream().skip(limit).findFirst().orElse(""));
    }

    /** Replaces the whole content with that of a table that is no longer used. */
    synchronized void replaceWith(SubjectKeyTable other) {
        synchronized (lookupLock) {
            replaceContent(other.blocksByFirstSubject, other.unsaved);
        }
        applied = other.applied;
    }

    private void replaceContent(Map<String, Block> index, Map<String, byte[]> changes) {
        blocksByFirstSubject.clear();
        blocksByFirstSubject.putAll(index);
        unsaved.clear();
        unsaved.putAll(changes);
        cache.clear();
    }

    /** Applies a change, unless a table copied from a peer already includes it. It reads no file, so it cannot fail. */
    synchronized void apply(SubjectKeyChange change, TermIndex position) {
        if (position.getIndex() <= applied.getIndex()) {
            return;
        }
        synchronized (lookupLock) {
            switch (change) {
                case SubjectKeyChange.Create create -> create.keys().forEach(unsaved::putIfAbsent);
                case SubjectKeyChange.Erase(String subject) -> {
                    Optional.ofNullable(unsaved.put(subject, ERASED)).ifPresent(SubjectKeyTable::wipe);
                    cache.getOrDefault(subject, Optional.empty()).ifPresent(SubjectKeyTable::wipe);
                }
                case SubjectKeyChange.RollSegment roll -> {}
            }
        }
        applied = position;
    }

    private static void wipe(byte[] key) {
        Arrays.fill(key, (byte) 0);
    }

    synchronized void applied(TermIndex position) {
        if (position.getIndex() > applied.getIndex()) {
            applied = position;
        }
    }

    public TermIndex applied() {
        return applied;
    }

    /** Returns a copy of a subject's key; empty if it is unknown or erased. */
    public Optional<byte[]> find(String subject) {
        return lookUp(subject).filter(key -> key.length > 0);
    }

    public boolean isErased(String subject) {
        return lookUp(subject).filter(key -> key.length == 0).isPresent();
    }

    private Optional<byte[]> lookUp(String subject) {
        synchronized (lookupLock) {
            if (cache.size() >= MAX_CACHED_SUBJECTS) {
                cache.clear();
            }
            byte[] change = unsaved.get(subject);
            return cache.computeIfAbsent(subject, this::readSaved)
                    .map(saved -> merge(saved, change))
                    .or(() -> Optional.ofNullable(change))
                    .map(byte[]::clone);
        }
    }

    private Optional<byte[]> readSaved(String subject) {
        return Optional.ofNullable(blocksByFirstSubject.floorEntry(subject))
                .map(Map.Entry::getValue)
                .flatMap(block -> {
                    try {
                        return SubjectKeyCodec.findKey(read(block), subject);
                    } catch (IOException e) {
                        throw new LedgerException.Unavailable(block.file() + " cannot be read now: " + e, e);
                    }
                });
    }

    /** Keeps no file open, because the erased keys in a replaced file would live on with it. */
    private byte[] read(Block block) throws IOException {
        byte[] bytes = new byte[block.length()];
        try (RandomAccessFile in = new RandomAccessFile(block.file().toFile(), "r")) {
            in.seek(block.offset());
            in.readFully(bytes);
            if (Block.checksum(bytes) == block.checksum()) {
                return bytes;
            }
        } catch (IOException e) {
            if (!(e instanceof EOFException || Files.notExists(block.file()))) {
                throw e; // it may pass, such as a lack of file handles
            }
        }
        LedgerException error = damaged(block.file(), block.offset(), "it was altered or deleted while in use");
        damage.complete(error);
        throw error;
    }

    /** Calls the listener once, when a read first finds the file damaged. It must not block. */
    void onDamage(Consumer<LedgerException> listener) {
        damage.thenAccept(listener);
    }
}
