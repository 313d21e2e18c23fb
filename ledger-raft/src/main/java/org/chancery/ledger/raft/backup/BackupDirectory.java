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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The directory of a node's backup. It contains no subject keys (ADR 0006).
 *
 * <ul>
 *   <li>{@code store}: the ledger, a {@link BackupSegmentStore} that each backup extends
 *   <li>{@code sides/NAME}: each side ledger, likewise
 *   <li>{@code files-DIGEST.zip.age}: the node's other files: policies, settings and the voter's keys
 *   <li>{@code recipient}: the public key to which all {@code .age} files are encrypted
 *   <li>{@code manifest}: describes the latest backup; written last, so an interrupted backup leaves the previous one
 *       intact
 * </ul>
 */
record BackupDirectory(Path root) {

    /** Archive path prefix of the checkpoint up to which a side ledger was copied. */
    static final String SIDES_PREFIX = "sides/";

    private static final String HEADER = "chancery backup 1";
    private static final Pattern MANIFEST = Pattern.compile(
            HEADER
                    + "\\nvoter (?<voter>voter-[1-9]\\d?) (?<kind>alone|cluster)\\nfiles (?<files>[0-9a-f]{64})"
                    + "\\nlog (?<log>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\\n(?<cuts>(?:cut \\S+ \\d{1,18}\\n)*)\\n(?<note>.*)",
            Pattern.DOTALL);

    /**
     * Describes a backup.
     *
     * @param voter the voter whose keys it holds
     * @param clustered whether that voter is a cluster node
     * @param files SHA-256 of the file archive, in hex
     * @param log the id of the first record, which identifies the log across key changes; nil if the log is empty
     * @param cuts the number of entries to restore, by shard; see {@link ConsistentBackupCut}
     * @param checkpoint the log's signed size, root and time
     */
    record Manifest(
            String voter,
            boolean clustered,
            String files,
            UUID log,
            Map<String, Long> cuts,
            CheckpointNote checkpoint) {

        private String text() {
            String cutLines = cuts.entrySet().stream()
                    .map(cut -> "cut " + cut.getKey() + " " + cut.getValue() + "\n")
                    .collect(Collectors.joining());
            return HEADER + "\nvoter " + voter + (clustered ? " cluster" : " alone") + "\nfiles " + files + "\nlog "
                    + log + "\n" + cutLines + "\n" + checkpoint.note().render();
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
        return root.resolve("files-" + digest.substring(0, 16) + ".zip.age");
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
                            UUID.fromString(text.group("log")),
                            text.group("cuts")
                                    .lines()
                                    .map(line -> line.split(" "))
                                    .collect(Collectors.toMap(cut -> cut[1], cut -> Long.valueOf(cut[2]))),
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
            for (Path old : all.filter(file -> file.getFileName().toString().matches("files-[0-9a-f]{16}\\.zip\\.age"))
                    .filter(file -> !file.equals(archive(manifest.files())))
                    .toList()) {
                Files.delete(old); // replaced keys and erased names must not survive here
            }
        }
    }

    /** @throws LedgerException.Unavailable if the archive is missing or altered */
    SortedMap<String, byte[]> files(Manifest manifest, Path identity) {
        Path archive = archive(manifest.files());
        byte[] bytes = DataFiles.read(archive).orElseThrow(() -> unusable(archive + " is missing", null));
        if (!Sha256.hex(bytes).equals(manifest.files())) {
            throw unusable(archive + " has been altered", null);
        }
        try {
            return unpack(BackupEncryption.decrypt(bytes, identity));
        } catch (IOException e) {
            throw unusable(archive + " cannot be read: " + FileErrorMessages.describe(e), e);
        }
    }

    static LedgerException.Unavailable unusable(String problem, Exception cause) {
        return new LedgerException.Unavailable(
                "The backup cannot be used: " + problem + ". Nothing was restored; use another copy of the backup",
                cause);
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

    /**
     * The separately stored subject keys.
     *
     * @param log as in the {@link Manifest}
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
