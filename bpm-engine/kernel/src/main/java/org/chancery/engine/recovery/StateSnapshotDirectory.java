package org.chancery.engine.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stores snapshot files, named by ledger size. A file with its final name is complete. Thread-safe. */
final class StateSnapshotDirectory {

    /** The newest snapshot's hash may not be recorded yet, and a peer may be downloading the previous one. */
    static final int RETAINED = 2;

    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})\\.snapshot");
    private static final String PARTIAL_SUFFIX = ".part";

    private final Path directory;

    /** Writes a snapshot file. */
    @FunctionalInterface
    interface SnapshotProducer {
        void writeTo(Path file) throws IOException;
    }

    /** @param directory created on demand */
    StateSnapshotDirectory(Path directory) {
        this.directory = directory;
    }

    /** Returns the snapshot directory within a node's state directory. */
    static StateSnapshotDirectory in(Path stateDirectory) {
        return new StateSnapshotDirectory(stateDirectory.resolve("snapshots"));
    }

    /** Returns the ledger sizes of the stored snapshots, newest first. */
    List<Long> sizes() {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> Long.parseLong(name.group(1)))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path file(long size) {
        return directory.resolve(size + ".snapshot");
    }

    /** Writes a temporary file, renames it atomically when complete, and deletes the oldest snapshots. */
    void add(long size, SnapshotProducer producer) throws IOException {
        Files.createDirectories(directory);
        Path part = directory.resolve(size + PARTIAL_SUFFIX);
        try {
            producer.writeTo(part);
            Files.move(part, file(size), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
        for (long old : sizes().stream().skip(RETAINED).toList()) {
            remove(old);
        }
    }

    void remove(long size) throws IOException {
        Files.deleteIfExists(file(size));
    }

    /** Deletes partial files left by a crash. */
    void deletePartialFiles() {
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(PARTIAL_SUFFIX)).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads part of a snapshot from an offset; empty if the file no longer exists. */
    Optional<byte[]> read(long size, long from, int maxBytes) throws IOException {
        try (var in = Files.newInputStream(file(size))) {
            in.skipNBytes(from);
            return Optional.of(in.readNBytes(maxBytes));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }
}
