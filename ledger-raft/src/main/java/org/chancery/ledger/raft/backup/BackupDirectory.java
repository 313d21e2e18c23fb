package org.chancery.ledger.raft.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The directory of a node's backup. It contains no subject keys (ADR 0006).
 *
 * <ul>
 *   <li>{@code store}: the ledger, a {@link LogStore} that each backup extends
 *   <li>{@code sides/NAME}: each side ledger, likewise
 *   <li>{@code files-DIGEST.zip}: the node's other files: policies, settings and the voter's keys
 *   <li>{@code manifest}: describes the latest backup; written last, so an interrupted backup leaves the previous one
 *       intact
 * </ul>
 */
record BackupDirectory(Path root) {

    /** Archive path prefix of the checkpoint up to which a side ledger was copied. */
    static final String SIDES_PREFIX = "sides/";

    /** Archive path suffix of the number of shard entries to restore; see {@link ConsistentBackupCut}. */
    static final String CUT_SUFFIX = ".cut";

    private static final String HEADER = "chancery backup 1";
    private static final Pattern MANIFEST = Pattern.compile(
            HEADER
                    + "\\nvoter (?<voter>voter-[1-9]\\d?) (?<kind>alone|cluster)\\nfiles (?<files>[0-9a-f]{64})"
                    + "\\n\\n(?<note>.*)",
            Pattern.DOTALL);

    /**
     * Describes a backup.
     *
     * @param voter the voter whose keys it holds
     * @param clustered whether that voter is a cluster node
     * @param files SHA-256 of the file archive, in hex
     * @param checkpoint the log's signed size, root and time
     */
    record Manifest(String voter, boolean clustered, String files, CheckpointNote checkpoint) {

        private String text() {
            return HEADER + "\nvoter " + voter + (clustered ? " cluster" : " alone") + "\nfiles " + files
                    + "\n\n"
                    + checkpoint.note().render();
        }
    }

    Path store() {
        return root.resolve("store");
    }

    Path sideStore(String name) {
        return root.resolve(SIDES_PREFIX + name);
    }

    private Path manifestFile() {
        return root.resolve("manifest");
    }

    private Path archive(String digest) {
        return root.resolve("files-" + digest.substring(0, 16) + ".zip");
    }

    /** Returns whether the directory holds something other than a backup. */
    boolean hasOtherContent() {
        if (!Files.isDirectory(root) || Files.exists(manifestFile()) || Files.exists(store())) {
            return false;
        }
        try (Stream<Path> all = Files.list(root)) {
            return all.findAny().isPresent();
        } catch (IOException e) {
            throw unusable(root + " cannot be read", e);
        }
    }

    /** @throws LedgerException.Unavailable if it cannot be read */
    Optional<Manifest> manifest() {
        Optional<byte[]> file = DataFiles.read(manifestFile());
        return file.map(bytes -> {
            Matcher text = MANIFEST.matcher(new String(bytes, StandardCharsets.UTF_8));
            try {
                if (text.matches()) {
                    return new Manifest(
                            text.group("voter"),
                            text.group("kind").equals("cluster"),
                            text.group("files"),
                            CheckpointNote.parse(text.group("note")));
                }
            } catch (MalformedTextException e) {
                throw unusable(manifestFile() + " holds no checkpoint", e);
            }
            throw unusable(manifestFile() + " is not a backup manifest that this version supports", null);
        });
    }

    /**
     * Atomically makes this backup the current one.
     *
     * @param writeExternal writes the parts stored elsewhere; runs after all space needed here has been allocated
     */
    void publish(Manifest manifest, byte[] archive, Runnable writeExternal) throws IOException {
        DataFiles.writeDurably(archive(manifest.files()), archive);
        Path next = root.resolve("manifest.next");
        DataFiles.writeDurably(next, manifest.text());
        writeExternal.run();
        Files.move(next, manifestFile(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        try (Stream<Path> all = Files.list(root)) {
            for (Path old : all.filter(file -> file.getFileName().toString().matches("files-[0-9a-f]{16}\\.zip"))
                    .filter(file -> !file.equals(archive(manifest.files())))
                    .toList()) {
                Files.delete(old); // replaced keys and erased names must not survive here
            }
        }
    }

    /** @throws LedgerException.Unavailable if the archive is missing or altered */
    SortedMap<String, byte[]> files(Manifest manifest) {
        Path archive = archive(manifest.files());
        byte[] bytes = DataFiles.read(archive).orElseThrow(() -> unusable(archive + " is missing", null));
        if (!Sha256.hex(bytes).equals(manifest.files())) {
            throw unusable(archive + " has been altered", null);
        }
        try {
            return unpack(bytes);
        } catch (IOException e) {
            throw unusable(archive + " cannot be read", e);
        }
    }

    static LedgerException.Unavailable unusable(String problem, Exception cause) {
        return new LedgerException.Unavailable(
                "The backup cannot be used: " + problem + ". Nothing was restored; use another copy of the backup",
                cause);
    }

    /** Returns the number of side ledger entries to restore; empty for all. */
    static Optional<Long> cut(Map<String, byte[]> files, String side) {
        return Optional.ofNullable(files.get(SIDES_PREFIX + side + CUT_SUFFIX))
                .map(bytes -> Long.valueOf(new String(bytes, StandardCharsets.US_ASCII)));
    }

    /** Returns whether an archived key signed the checkpoint under this log's name. */
    static boolean isSigned(Map<String, byte[]> files, CheckpointNote checkpoint, String log) {
        return keys(files).anyMatch(key -> checkpoint.isSignedBy(key.withName(log)));
    }

    /** Returns the log's verifier keys from the archive. */
    static Stream<VerifierKey> keys(Map<String, byte[]> files) {
        return new String(files.getOrDefault("log.vkey", new byte[0]), StandardCharsets.UTF_8)
                .lines()
                .flatMap(line -> VerifierKey.tryParse(line.strip()).stream());
    }

    static byte[] pack(Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(0); // keeps the archive deterministic
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new IllegalStateException("unexpected failure writing to memory", e);
        }
        return bytes.toByteArray();
    }

    private static SortedMap<String, byte[]> unpack(byte[] bytes) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith("/") || entry.getName().contains("..")) {
                    throw new IOException(entry.getName() + " points outside the data directory");
                }
                files.put(entry.getName(), zip.readAllBytes());
            }
        }
        return files;
    }

    /** Returns the id of the first record, which identifies the log across key changes; nil if the log is empty. */
    UUID firstRecord() {
        try (LogStore log = LogStore.open(store())) {
            return log.size() == 0 ? new UUID(0, 0) : log.leaf(0).id();
        }
    }

    /**
     * The separately stored subject keys.
     *
     * @param log the log's {@link #firstRecord}
     * @param size the log's size when they were written
     */
    record SubjectKeysFile(UUID log, long size, SubjectKeyTable table) {

        private static final int HEADER_BYTES = 3 * Long.BYTES;

        byte[] encode() {
            byte[] keys = table.encode();
            return ByteBuffer.allocate(HEADER_BYTES + keys.length)
                    .putLong(log.getMostSignificantBits())
                    .putLong(log.getLeastSignificantBits())
                    .putLong(size)
                    .put(keys)
                    .array();
        }

        /** @throws IllegalArgumentException if it is not what {@link #encode} wrote */
        static SubjectKeysFile decode(byte[] file) {
            if (file.length < HEADER_BYTES) {
                throw new IllegalArgumentException("it has only " + file.length + " bytes");
            }
            ByteBuffer in = ByteBuffer.wrap(file);
            return new SubjectKeysFile(
                    new UUID(in.getLong(), in.getLong()),
                    in.getLong(),
                    SubjectKeyTable.decode(Arrays.copyOfRange(file, HEADER_BYTES, file.length)));
        }
    }
}
