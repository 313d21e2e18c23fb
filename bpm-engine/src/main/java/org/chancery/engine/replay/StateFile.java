package org.chancery.engine.replay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.ByteArrayDataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sorted maps of bytes in one file of H2's storage engine. What is written stands there only once it is saved, all of it
 * or nothing: a process that is killed finds what it saved last. Not for several threads at once.
 */
final class StateFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

    private static final String NOTE = "note";
    private static final byte[] ONLY = {};
    private static final int CACHE_MEGABYTES = 8;

    /** Bytes that were written and not saved, as the storage engine counts them. */
    private static final int MOST_UNSAVED = 8 * 1024 * 1024;

    /** Per cent of a file that is in use: below it some of it is written anew, so that the rest can be used again. */
    private static final int FILLED = 60;

    private static final int REWRITTEN = 2 * 1024 * 1024;

    private final MVStore store;
    private final MVMap<byte[], byte[]> notes;

    private StateFile(MVStore store) {
        this.store = store;
        this.notes = map(NOTE);
    }

    /** Opens the file, or begins another one if it cannot be read. @param file none for one in memory */
    static StateFile open(Optional<Path> file) {
        try {
            return new StateFile(store(file));
        } catch (MVStoreException damaged) {
            LOG.info("The ledger state file is unusable and will be rebuilt: {}", damaged.getMessage());
            try {
                Files.deleteIfExists(file.orElseThrow());
            } catch (IOException e) {
                damaged.addSuppressed(e);
                throw damaged;
            }
            return new StateFile(store(file));
        }
    }

    private static MVStore store(Optional<Path> file) {
        file.map(Path::getParent).ifPresent(StateFile::create);
        MVStore.Builder builder = new MVStore.Builder()
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .cacheSize(CACHE_MEGABYTES)
                .compress();
        file.ifPresent(path -> builder.fileName(path.toAbsolutePath().toString()));
        return builder.open();
    }

    private static void create(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    MVMap<byte[], byte[]> map(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<byte[], byte[]>()
                        .keyType(ByteArrayDataType.INSTANCE)
                        .valueType(ByteArrayDataType.INSTANCE));
    }

    /** What was noted when it was saved last. */
    Optional<byte[]> note() {
        return Optional.ofNullable(notes.get(ONLY));
    }

    /** Whether so much was written that it should be saved. */
    boolean isFull() {
        return store.isPersistent() && store.getUnsavedMemory() > MOST_UNSAVED;
    }

    /** Whether a write failed: the storage engine then closes the file for good. */
    boolean isLost() {
        return store.isClosed();
    }

    boolean isPersistent() {
        return store.isPersistent();
    }

    /** Saves everything, with a note of what it is. */
    void save(byte[] note) {
        notes.put(ONLY, note);
        store.commit();
        store.compact(FILLED, REWRITTEN);
    }

    /**
     * Keeps readable what stands there now, whatever is written from now on. Long holds cost room.
     *
     * @return ends it
     */
    Runnable hold() {
        MVStore.TxCounter version = store.registerVersionUsage();
        return () -> {
            if (!store.isClosed()) {
                store.deregisterVersionUsage(version);
            }
        };
    }

    /** What was not saved is gone. */
    @Override
    public void close() {
        store.closeImmediately();
    }
}
