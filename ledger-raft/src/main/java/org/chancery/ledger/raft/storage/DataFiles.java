package org.chancery.ledger.raft.storage;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedConsumer;

/** File operations in a data directory. Writes are atomic. Failures are thrown as {@link UncheckedIOException}. */
public final class DataFiles {

    private DataFiles() {}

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
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }

    /** Reads a UTF-8 file; empty if it does not exist. */
    public static Optional<String> readText(Path file) {
        return read(file).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Lists a directory in no particular order; empty if it is not one. The stream need not be closed. */
    public static Stream<Path> list(Path directory) {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void deleteIfExists(Path file) {
        try {
            Files.deleteIfExists(file);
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

    public static void writeDurably(Path file, String text) {
        writeDurably(file, text.getBytes(StandardCharsets.UTF_8));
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

    /** Syncs a file and renames it atomically within its directory. */
    public static void moveDurably(Path from, Path to) throws IOException {
        try (FileChannel file = FileChannel.open(from, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(to.toAbsolutePath().getParent());
    }

    private static void write(Path file, byte[] content, boolean sync) {
        try {
            Path temp = writeTemporary(file, out -> out.write(content), sync);
            Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            if (sync) {
                syncDirectory(file.toAbsolutePath().getParent());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the next version of an owner-only file beside it, for the caller to rename. */
    public static Path writeTemporary(Path file, CheckedConsumer<OutputStream, IOException> content, boolean sync)
            throws IOException {
        Path temp = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temp);
        Files.createFile(temp);
        setPermissions(temp, "rw-------");
        try (var out = new FileOutputStream(temp.toFile())) {
            OutputStream buffered = new BufferedOutputStream(out);
            content.accept(buffered);
            buffered.flush();
            if (sync) {
                out.getFD().sync();
            }
        }
        return temp;
    }

    /** Makes the renames in a directory durable. */
    public static void syncDirectory(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    private static void setPermissions(Path path, String permissions) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, Set.copyOf(PosixFilePermissions.fromString(permissions)));
        }
    }

    /** Deletes a directory with its content, if it exists. */
    public static void deleteRecursively(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
