package org.chancery.engine.replay;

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
final class SnapshotFolder {

    /** The newest snapshot's hash may not be recorded yet, and a peer may be downloading the previous one. */
    static final int KEPT = 2;

    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})\\.snapshot");
    private static final String UNFINISHED = ".part";

    private final Path folder;

    /** Writes a snapshot file. */
    @FunctionalInterface
    interface Making {
        void to(Path file) throws IOException;
    }

    /** @param folder created on demand */
    SnapshotFolder(Path folder) {
        this.folder = folder;
    }

    /** Returns the snapshot directory within a node's state directory. */
    static SnapshotFolder in(Path kept) {
        return new SnapshotFolder(kept.resolve("snapshots"));
    }

    /** Returns the ledger sizes of the stored snapshots, newest first. */
    List<Long> sizes() {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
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
        return folder.resolve(size + ".snapshot");
    }

    /** Writes a temporary file, renames it atomically when complete, and deletes the oldest snapshots. */
    void add(long size, Making making) throws IOException {
        Files.createDirectories(folder);
        Path part = folder.resolve(size + UNFINISHED);
        try {
            making.to(part);
            Files.move(part, file(size), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
        for (long old : sizes().stream().skip(KEPT).toList()) {
            remove(old);
        }
    }

    void remove(long size) throws IOException {
        Files.deleteIfExists(file(size));
    }

    /** Deletes partial files left by a crash. */
    void tidy() {
        if (Files.notExists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(UNFINISHED)).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads part of a snapshot from an offset; empty if the file no longer exists. */
    Optional<byte[]> read(long size, long from, int most) throws IOException {
        try (var in = Files.newInputStream(file(size))) {
            in.skipNBytes(from);
            return Optional.of(in.readNBytes(most));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }
}
