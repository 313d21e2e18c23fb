package org.chancery.ledger.raft.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of one voter. All are owner-only on file systems that support it.
 *
 * @param root {@code data/voter-N}
 */
public record VoterDirectory(Path root) {

    /** Name of the file beside the voter directories that holds a restored node's previous settings. */
    public static final String RESTORED_SETTINGS = "settings.env";

    /** Raft's log and votes; the log is purged once the store has its entries. */
    public Path raft() {
        return root.resolve("raft");
    }

    /**
     * Marks that this voter is bootstrapping its cluster, so it may vote with an empty directory. It is stored with the
     * Raft votes, so moving those away removes it too, and the voter then learns the group from the leader.
     */
    public Path bootstrapMarker() {
        return raft().resolve("founding");
    }

    /** Ends the bootstrap once the groups have leaders. From then on, an empty directory means lost data. */
    public void clearBootstrapMarker() {
        try {
            Files.deleteIfExists(bootstrapMarker());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The permanent log. */
    public Path store() {
        return root.resolve("store");
    }

    /** Returns whether a store was ever opened here. */
    public boolean hasStore() {
        return Files.exists(store().resolve("journal"));
    }

    /** The side ledgers, one directory each; see {@link SideLedgerDirectory}. */
    public Path sideLedgers() {
        return root.resolve("sides");
    }

    /** The directory for Raft groups that this voter has left. */
    public Path removedGroups() {
        return root.resolve("removed");
    }

    /** The side ledger tracking progress; see {@link SideLedgerProgress}. */
    Path progressFile() {
        return sideLedgers().resolve("main.followed");
    }

    public void deleteProgressFile() {
        try {
            Files.deleteIfExists(progressFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path keys() {
        return root.resolve("keys");
    }

    /** The log key file with this name. */
    public Path logKey(String file) {
        return keys().resolve(file);
    }

    /** The index of the log's key entries. */
    public Path keyEntries() {
        return root.resolve("key-entries");
    }

    public Path memberKey() {
        return keys().resolve("member.p12");
    }

    public Path groupKeys() {
        return keys().resolve("group.keys");
    }

    public Path subjectsDirectory() {
        return root.resolve("persons");
    }

    /** Snapshot of the subject keys. */
    public Path subjectKeys() {
        return subjectsDirectory().resolve("keys");
    }

    public Path address() {
        return root.resolve("raft.address");
    }

    public Path checkpoint() {
        return root.resolve("checkpoint");
    }

    /** Creates any missing directories. */
    public void create() {
        createOwnerOnly(root, raft(), store(), keys(), subjectsDirectory(), sideLedgers());
    }

    /** Creates the directories if missing and makes them owner-only. List parents before children. */
    public static void createOwnerOnly(Path... directories) {
        try {
            for (Path directory : directories) {
                Files.createDirectories(directory);
                setPermissions(directory, "rwx------");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restricts files written with default permissions, so that copies of them are restricted too. */
    public static void makeOwnerOnly(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                setPermissions(file, "rw-------");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a file; empty if it does not exist. */
    public static Optional<byte[]> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Atomically replaces a small owner-only file. */
    public static void write(Path file, byte[] content) {
        write(file, content, false);
    }

    /** Like {@link #write}, and durable on return. */
    public static void writeDurably(Path file, byte[] content) {
        write(file, content, true);
    }

    /** Like {@link #writeDurably}, but world-readable. */
    public static void writePublic(Path file, byte[] content) {
        writeDurably(file, content);
        try {
            setPermissions(file, "rw-r--r--");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Path file, byte[] content, boolean sync) {
        Path temp = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(temp);
            Files.createFile(temp);
            setPermissions(temp, "rw-------");
            try (var out = new java.io.FileOutputStream(temp.toFile())) {
                out.write(content);
                if (sync) {
                    out.getFD().sync();
                }
            }
            Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            if (sync) {
                syncDirectory(file.toAbsolutePath().getParent());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void syncDirectory(Path directory) throws IOException {
        try (var channel = java.nio.channels.FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    private static void setPermissions(Path path, String permissions) throws IOException {
        if (isPosix(path)) {
            Files.setPosixFilePermissions(path, Set.copyOf(PosixFilePermissions.fromString(permissions)));
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
