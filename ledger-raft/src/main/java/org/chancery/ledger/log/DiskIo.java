package org.chancery.ledger.log;

import static java.util.stream.Collectors.toCollection;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** The store's disk write operations. Tests inject failures, torn writes and lost writes here. */
public interface DiskIo {

    /** Approximate size of the write buffer. */
    int BUFFER_BYTES = 1 << 16;

    /** Durably creates a directory and any missing parents. */
    void createDirectories(Path directory) throws IOException;

    /** Creates or truncates a file and opens it for writing. */
    OutputFile create(Path file) throws IOException;

    /** Opens an existing file for appending. */
    OutputFile openForAppend(Path file) throws IOException;

    /** Durably truncates a file to this length. */
    void truncate(Path file, long length) throws IOException;

    /** Renames atomically, replacing the target; durable once the directory is synced. */
    void rename(Path from, Path to) throws IOException;

    /** Makes the directory's entries durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Writes a file atomically and durably. */
    default void writeAtomically(Path target, Iterable<byte[]> parts) throws IOException {
        writeAtomically(Map.of(target, parts));
    }

    /**
     * Writes several files durably, each atomically. Each step is done for all files at once, since syncing them
     * together costs little more than syncing one.
     */
    default void writeAtomically(Map<Path, Iterable<byte[]>> files) throws IOException {
        Deque<OutputFile> open = new ArrayDeque<>();
        try {
            for (Map.Entry<Path, Iterable<byte[]>> file : files.entrySet()) {
                OutputFile out = create(tempFile(file.getKey()));
                open.add(out);
                write(out, file.getValue());
            }
            sync(open);
        } finally {
            for (OutputFile out : open) {
                out.close();
            }
        }
        for (Path target : files.keySet()) {
            rename(tempFile(target), target);
        }
        for (Path directory : files.keySet().stream().map(Path::getParent).collect(toCollection(LinkedHashSet::new))) {
            syncDirectory(directory);
        }
    }

    /** Writes a UTF-8 file atomically and durably. */
    default void writeText(Path target, String text) throws IOException {
        writeAtomically(target, List.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Syncs the files. On failure, none can be assumed durable. */
    default void sync(Collection<OutputFile> files) throws IOException {
        for (OutputFile file : files) {
            file.sync();
        }
    }

    private static Path tempFile(Path target) {
        return target.resolveSibling(target.getFileName() + ".tmp");
    }

    private static void write(OutputFile out, Iterable<byte[]> parts) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            buffer.writeBytes(part);
            if (buffer.size() >= BUFFER_BYTES) {
                out.write(buffer.toByteArray());
                buffer.reset();
            }
        }
        out.write(buffer.toByteArray());
    }

    /** A file that is being written. */
    interface OutputFile extends Closeable {

        void write(byte[] bytes) throws IOException;

        /** Calls fsync, so that earlier writes survive a power loss. */
        void sync() throws IOException;
    }
}
