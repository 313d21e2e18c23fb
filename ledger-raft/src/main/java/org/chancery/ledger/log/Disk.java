package org.chancery.ledger.log;

import static java.util.stream.Collectors.toCollection;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Map;

/** The store's disk write operations. Tests inject failures, torn writes and lost writes here. */
public interface Disk {

    /** Approximate size of the write buffer. */
    int GATHERED_BYTES = 1 << 16;

    /** Durably creates a directory and any missing parents. */
    void createFolders(Path folder) throws IOException;

    /** Creates or truncates a file and opens it for writing. */
    Out create(Path file) throws IOException;

    /** Opens an existing file for appending. */
    Out extend(Path file) throws IOException;

    /** Durably truncates a file to this length. */
    void truncate(Path file, long length) throws IOException;

    /** Renames atomically, replacing the target; durable once the directory is synced. */
    void rename(Path from, Path to) throws IOException;

    /** Makes the directory's entries durable. */
    void syncFolder(Path folder) throws IOException;

    /** Writes a file atomically and durably. */
    default void publish(Path target, Iterable<byte[]> parts) throws IOException {
        publish(Map.of(target, parts));
    }

    /**
     * Writes several files durably, each atomically. Each step is done for all files at once, since syncing them
     * together costs little more than syncing one.
     */
    default void publish(Map<Path, Iterable<byte[]>> files) throws IOException {
        Deque<Out> open = new ArrayDeque<>();
        try {
            for (Map.Entry<Path, Iterable<byte[]>> file : files.entrySet()) {
                Out out = create(unfinished(file.getKey()));
                open.add(out);
                write(out, file.getValue());
            }
            sync(open);
        } finally {
            for (Out out : open) {
                out.close();
            }
        }
        for (Path target : files.keySet()) {
            rename(unfinished(target), target);
        }
        for (Path folder : files.keySet().stream().map(Path::getParent).collect(toCollection(LinkedHashSet::new))) {
            syncFolder(folder);
        }
    }

    /** Syncs the files. On failure, none can be assumed durable. */
    default void sync(Collection<Out> files) throws IOException {
        for (Out file : files) {
            file.sync();
        }
    }

    private static Path unfinished(Path target) {
        return target.resolveSibling(target.getFileName() + ".tmp");
    }

    private static void write(Out out, Iterable<byte[]> parts) throws IOException {
        ByteArrayOutputStream gathered = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            gathered.writeBytes(part);
            if (gathered.size() >= GATHERED_BYTES) {
                out.write(gathered.toByteArray());
                gathered.reset();
            }
        }
        out.write(gathered.toByteArray());
    }

    /** A file that is being written. */
    interface Out extends Closeable {

        void write(byte[] bytes) throws IOException;

        /** Calls fsync, so that earlier writes survive a power loss. */
        void sync() throws IOException;
    }
}
