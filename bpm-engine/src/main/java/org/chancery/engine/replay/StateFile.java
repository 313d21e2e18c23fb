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
 * Sorted byte maps in one H2 MVStore file. Changes are persisted atomically on save, so a crash reverts to the last
 * save. Not thread-safe.
 */
final class StateFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

    private static final String NOTE = "note";
    private static final byte[] ONLY = {};
    private static final int CACHE_MEGABYTES = 8;

    /** As estimated by MVStore. */
    private static final int MOST_UNSAVED = 8 * 1024 * 1024;

    /** The file is partly compacted when its fill rate falls below this. */
    private static final int FILLED = 60;

    private static final int REWRITTEN = 2 * 1024 * 1024;

    private final MVStore store;
    private final MVMap<byte[], byte[]> notes;

    private StateFile(MVStore store) {
        this.store = store;
        this.notes = map(NOTE);
    }

    /**
     * Opens the file, or recreates it if it cannot be read.
     *
     * @param file empty for an in-memory store
     */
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

    /** Returns the metadata of the last save. */
    Optional<byte[]> note() {
        return Optional.ofNullable(notes.get(ONLY));
    }

    /** Returns whether the unsaved changes exceed the limit. */
    boolean isFull() {
        return store.isPersistent() && store.getUnsavedMemory() > MOST_UNSAVED;
    }

    /** Returns whether the file is closed, as MVStore does permanently after a failed write. */
    boolean isLost() {
        return store.isClosed();
    }

    boolean isPersistent() {
        return store.isPersistent();
    }

    /** Saves all changes together with the metadata. */
    void save(byte[] note) {
        notes.put(ONLY, note);
        store.commit();
        store.compact(FILLED, REWRITTEN);
    }

    /**
     * Keeps the current version readable during later writes. The file grows while it is pinned.
     *
     * @return an action that releases the version
     */
    Runnable hold() {
        MVStore.TxCounter version = store.registerVersionUsage();
        return () -> {
            if (!store.isClosed()) {
                store.deregisterVersionUsage(version);
            }
        };
    }

    /** Discards unsaved changes. */
    @Override
    public void close() {
        store.closeImmediately();
    }
}
