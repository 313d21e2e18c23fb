package org.chancery.engine.recovery;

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
final class LedgerStateFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LedgerStateFile.class);

    private static final String METADATA_MAP = "note";
    private static final byte[] METADATA_KEY = {};
    private static final int CACHE_MEGABYTES = 8;

    /** As estimated by MVStore. */
    private static final int MAX_UNSAVED_BYTES = 8 * 1024 * 1024;

    /** The file is partly compacted when its fill rate falls below this. */
    private static final int TARGET_FILL_PERCENT = 60;

    private static final int COMPACT_BYTES = 2 * 1024 * 1024;

    private final MVStore store;
    private final MVMap<byte[], byte[]> metadataMap;

    private LedgerStateFile(MVStore store) {
        this.store = store;
        this.metadataMap = map(METADATA_MAP);
    }

    /**
     * Opens the file, or recreates it if it cannot be read.
     *
     * @param file empty for an in-memory store
     */
    static LedgerStateFile open(Optional<Path> file) {
        try {
            return new LedgerStateFile(openStore(file));
        } catch (MVStoreException damaged) {
            LOG.info("The ledger state file is unusable and will be rebuilt: {}", damaged.getMessage());
            try {
                Files.deleteIfExists(file.orElseThrow());
            } catch (IOException e) {
                damaged.addSuppressed(e);
                throw damaged;
            }
            return new LedgerStateFile(openStore(file));
        }
    }

    private static MVStore openStore(Optional<Path> file) {
        file.map(Path::getParent).ifPresent(LedgerStateFile::createDirectories);
        MVStore.Builder builder = new MVStore.Builder()
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .cacheSize(CACHE_MEGABYTES)
                .compress();
        file.ifPresent(path -> builder.fileName(path.toAbsolutePath().toString()));
        return builder.open();
    }

    private static void createDirectories(Path directory) {
        try {
            Files.createDirectories(directory);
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
    Optional<byte[]> metadata() {
        return Optional.ofNullable(metadataMap.get(METADATA_KEY));
    }

    /** Returns whether the unsaved changes exceed the limit. */
    boolean needsSave() {
        return store.isPersistent() && store.getUnsavedMemory() > MAX_UNSAVED_BYTES;
    }

    /** Returns whether the file is closed, as MVStore does permanently after a failed write. */
    boolean isClosed() {
        return store.isClosed();
    }

    boolean isPersistent() {
        return store.isPersistent();
    }

    /** Saves all changes together with the metadata. */
    void save(byte[] metadata) {
        metadataMap.put(METADATA_KEY, metadata);
        store.commit();
        store.compact(TARGET_FILL_PERCENT, COMPACT_BYTES);
    }

    /**
     * Keeps the current version readable during later writes. The file grows while it is pinned.
     *
     * @return an action that releases the version
     */
    Runnable pinVersion() {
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
