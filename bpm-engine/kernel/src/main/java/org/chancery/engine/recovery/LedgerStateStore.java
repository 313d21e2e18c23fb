package org.chancery.engine.recovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.Ledger;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;

/**
 * The expected content of every row, and its hash, derived only from the ledger's row images. It is stored in a file
 * next to the database and never reads the database.
 *
 * <p>The file is a cache. It is trusted only if its hashes are authenticated with this ledger's group key and its rows
 * match them; otherwise it is rebuilt from the first leaf. Thread-safe; hold the monitor to make several consistent
 * reads.
 */
final class LedgerStateStore implements AutoCloseable {

    /**
     * A row according to the ledger.
     *
     * @param id the encoded key
     * @param values the values of all columns; {@code null} if the ledger has no such row
     */
    record Row(byte[] id, Object[] key, Object[] values) {}

    /** Thrown if the file was modified externally and no longer matches the ledger. */
    static final class TamperedException extends RuntimeException {

        private TamperedException(String message) {
            super(message);
        }
    }

    /** Hashes are retained at multiples of this size, so busy nodes have common points to compare. */
    private static final int COMPARISON_INTERVAL = 256;

    private static final int MAX_RECENT_HASHES = 32;

    /** Maximum bytes per page of rows, since one row may be megabytes. */
    private static final long PAGE_BYTES = 8L * 1024 * 1024;

    /** Saved while a snapshot is loading, to mark the file as incomplete. */
    private static final byte[] EMPTY_METADATA = new byte[Long.BYTES];

    private final Ledger ledger;
    private final GatedSchema schema;
    private final LeafImageDecoder images;
    private final LedgerStateFile file;
    private final SortedMap<String, HashedTable> tables = new TreeMap<>();
    /** Newest last. Copy-on-write, so readers never block. */
    private volatile List<StateHash> recentHashes = List.of();

    private long size;
    private long saved;
    private long snapshotInterval = Long.MAX_VALUE;
    private Consumer<FrozenState> snapshotListener = FrozenState::close;
    private volatile boolean stopped;

    /**
     * @param markerTables the leaf marker tables
     * @param file the backing file; empty for an in-memory store
     */
    LedgerStateStore(Ledger ledger, GatedSchema schema, List<TableDefinition> markerTables, Optional<Path> file) {
        this.ledger = ledger;
        this.schema = schema;
        this.images = new LeafImageDecoder(ledger, schema, markerTables);
        this.file = LedgerStateFile.open(file);
        List<TableDefinition> all = new ArrayList<>(schema.tables());
        all.addAll(markerTables);
        all.forEach(table -> tables.put(table.name(), new HashedTable(table, this.file.map(table.name()))));
        if (!resume()) {
            reset();
        }
    }

    /** Opens the state with the marker tables of a live database. */
    static LedgerStateStore open(Ledger ledger, GatedSchema schema, DataSource database, Optional<Path> file)
            throws SQLException {
        try (Connection connection = database.getConnection()) {
            List<TableDefinition> markerTables = GatedSchema.loadMarkerTables(connection);
            connection.rollback();
            return new LedgerStateStore(ledger, schema, markerTables, file);
        }
    }

    /** Returns the path of the state file in a directory. */
    static Path fileIn(Path directory) {
        return directory.resolve("ledger-state.mv.db");
    }

    private boolean resume() {
        Optional<byte[]> metadata = file.metadata();
        if (metadata.isEmpty()) {
            return false;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(metadata.get());
            long leaves = in.getLong();
            if (leaves < 1 || leaves > ledger.head().size()) {
                return false;
            }
            byte[] encrypted = new byte[in.remaining()];
            in.get(encrypted);
            if (!ledger.cipher().usesLatestKey(encrypted)) {
                return false; // a removed member could have forged it with the old key
            }
            byte[] total = ledger.cipher().decrypt(ledger.leaf(leaves - 1).id(), encrypted);
            size = leaves;
            saved = leaves;
            tables.values().forEach(rows -> rows.hash = rows.computeHash());
            return Arrays.equals(total, totalHash());
        } catch (RuntimeException unusable) { // the file may contain anything
            return false;
        }
    }

    /** Empty tables do not count, so the file stays valid when a feature or a version adds some. */
    private byte[] totalHash() {
        return hash().total().getBytes(StandardCharsets.US_ASCII);
    }

    /** Clears the state, so that it is rebuilt from the first leaf. */
    synchronized void reset() {
        size = 0;
        saved = 0;
        recentHashes = List.of();
        tables.values().forEach(rows -> {
            rows.map.clear();
            rows.hash = new RowSetHash();
        });
    }

    /**
     * Publishes a frozen state at each multiple of the interval. When catching up, only the last one is published.
     *
     * @param listener must close each state and must not block
     */
    synchronized void snapshotEvery(long leaves, Consumer<FrozenState> listener) {
        snapshotInterval = leaves;
        snapshotListener = listener;
    }

    private FrozenState freeze() {
        Runnable release = file.pinVersion();
        Map<String, Cursor<byte[], byte[]>> rows = new TreeMap<>();
        tables.forEach((name, hashed) -> rows.put(name, hashed.map.cursor(null)));
        return new FrozenState(hash(), ledger.leaf(size - 1).id(), schema.snapshotFingerprint(), rows, release);
    }

    /** Thrown if a member's snapshot does not match the hash in the ledger. */
    static final class HashMismatchException extends IOException {

        private HashMismatchException() {
            super("its rows do not match the hash in the ledger");
        }
    }

    /** Supplies the rows of a snapshot. */
    @FunctionalInterface
    interface RowSource {
        void read(GatedSchema schema, StateSnapshotCodec.RowConsumer listener) throws IOException;
    }

    /**
     * Replaces all rows with those of a snapshot. On failure, the state is reset.
     *
     * @param leaves the ledger size that the snapshot represents
     * @param total the expected {@link StateHash#total}
     * @throws HashMismatchException if the hash differs
     * @throws IOException if the rows cannot be read
     */
    synchronized void installSnapshot(long leaves, String total, RowSource source) throws IOException {
        reset();
        boolean complete = false;
        try {
            source.read(schema, this::loadRow);
            size = leaves;
            if (!hash().total().equals(total)) {
                throw new HashMismatchException();
            }
            save();
            complete = true;
        } finally {
            if (!complete) {
                reset();
            }
        }
    }

    private void loadRow(String table, byte[] row) throws IOException {
        HashedTable rows = tables.get(table);
        if (rows == null) {
            throw new IOException("it has a table " + table + ", which is not known here");
        }
        Object[] key = CanonicalRowCodec.keyOf(rows.table, CanonicalRowCodec.decode(rows.table, row));
        if (Arrays.asList(key).contains(null)) {
            throw new IOException("it has a row of " + table + " without a key");
        }
        if (rows.map.put(CanonicalRowCodec.encodeKey(rows.table, key), row) != null) {
            throw new IOException("it has a row of " + table + " twice");
        }
        rows.hash.add(row);
        if (file.needsSave()) {
            file.save(EMPTY_METADATA);
        }
    }

    /** Returns the number of applied leaves. */
    synchronized long size() {
        return size;
    }

    /** Returns the row changes of a leaf. */
    List<RowImage> images(long leaf) {
        return images.decode(leaf);
    }

    /**
     * Applies leaves up to the target size or the end of the ledger.
     *
     * @throws IllegalStateException if stopped first
     * @throws LedgerDivergenceException if this node cannot read a leaf
     * @throws TamperedException if a leaf does not apply to the current state
     */
    void advanceTo(long target) {
        long last = Math.min(target, ledger.head().size());
        while (applyNext(last)) {
            // release the lock after each leaf
        }
    }

    private synchronized boolean applyNext(long target) {
        if (size >= target) {
            return false;
        }
        if (stopped) {
            throw new IllegalStateException("the ledger state store is closed");
        }
        for (RowImage image : images.decode(size)) {
            apply(image);
        }
        size++;
        if (size % COMPARISON_INTERVAL == 0) {
            rememberHash();
        }
        if (size % snapshotInterval == 0
                && ledger.head().size()
                        < size + snapshotInterval) { // skip a snapshot that would be superseded immediately
            snapshotListener.accept(freeze());
        }
        if (file.needsSave()) {
            save();
        }
        return true;
    }

    private void apply(RowImage image) {
        TableDefinition table = image.table();
        HashedTable rows = tables.get(table.name());
        byte[] key = CanonicalRowCodec.encodeKey(table, image.key());
        byte[] before = rows.map.get(key);
        if ((before == null) != (image.change() == Change.INSERT)) {
            throw new TamperedException("leaf " + size + " does not apply: " + image.change() + " in " + table.name()
                    + (before == null ? " found no row" : " found a row"));
        }
        if (image.change() == Change.DELETE) {
            rows.remove(key, before);
            return;
        }
        Object[] values = before == null ? new Object[table.columns().size()] : CanonicalRowCodec.decode(table, before);
        for (int i = 0; i < image.columns().length; i++) {
            values[image.columns()[i]] = image.values()[i];
        }
        rows.put(
                key,
                before,
                CanonicalRowCodec.encodeKey(table, CanonicalRowCodec.keyOf(table, values)),
                CanonicalRowCodec.encode(table, values));
    }

    /** Returns all tables derived from the ledger, including the marker tables, in alphabetical order. */
    List<TableDefinition> tables() {
        return tables.values().stream().map(rows -> rows.table).toList();
    }

    /**
     * Returns the next page of a table, bounded by count and bytes; empty at the end.
     *
     * @param after the last key of the previous page; empty for the first page
     */
    synchronized List<Row> readPage(TableDefinition table, Optional<byte[]> after, int limit) {
        MVMap<byte[], byte[]> map = tables.get(table.name()).map;
        byte[] first = after.isPresent() ? map.higherKey(after.get()) : map.firstKey();
        List<Row> next = new ArrayList<>();
        if (first != null) {
            var cursor = map.cursor(first);
            long bytes = 0;
            while (next.size() < limit && bytes < PAGE_BYTES && cursor.hasNext()) {
                byte[] id = cursor.next();
                bytes += cursor.getValue().length;
                Object[] values = CanonicalRowCodec.decode(table, cursor.getValue());
                next.add(new Row(id, CanonicalRowCodec.keyOf(table, values), values));
            }
        }
        return next;
    }

    synchronized Row row(TableDefinition table, Object[] key) {
        byte[] id = CanonicalRowCodec.encodeKey(table, key);
        byte[] row = tables.get(table.name()).map.get(id);
        return new Row(id, key, row == null ? null : CanonicalRowCodec.decode(table, row));
    }

    /** Returns whether the state has all these complete rows. */
    synchronized boolean contains(List<RowImage> rows) {
        return rows.stream()
                .allMatch(row -> Arrays.equals(
                        tables.get(row.table().name()).map.get(CanonicalRowCodec.encodeKey(row.table(), row.key())),
                        CanonicalRowCodec.encode(row.table(), row.values())));
    }

    /** Counts the rows whose key starts with this value. */
    synchronized long countByFirstKey(TableDefinition table, Object firstKey) {
        byte[] prefix = CanonicalRowCodec.encodeKey(table, new Object[] {firstKey});
        long count = 0;
        for (var keys = tables.get(table.name()).map.keyIterator(prefix); keys.hasNext(); count++) {
            int mismatch = Arrays.mismatch(prefix, keys.next());
            if (mismatch >= 0 && mismatch < prefix.length) {
                break;
            }
        }
        return count;
    }

    synchronized long count(TableDefinition table) {
        return tables.get(table.name()).map.sizeAsLong();
    }

    /**
     * Returns whether a set of rows equals the table.
     *
     * @param rows their hash, which this call modifies
     * @param number their count, needed because 65,536 copies of a row leave the hash unchanged
     * @param except the keys of rows left out of the hash
     */
    synchronized boolean matches(TableDefinition table, RowSetHash rows, long number, Set<ByteBuffer> except) {
        HashedTable expected = tables.get(table.name());
        List<byte[]> others = except.stream()
                .map(key -> expected.map.get(key.array()))
                .filter(Objects::nonNull)
                .toList();
        others.forEach(rows::add);
        return rows.equals(expected.hash) && number + others.size() == expected.map.sizeAsLong();
    }

    /**
     * Verifies a whole table against its in-memory hash, since the file can be modified externally. Must be called
     * before acting on a difference.
     *
     * @throws TamperedException if the rows do not match
     */
    synchronized void verifyTable(String table) {
        if (!tables.get(table).matchesHash()) {
            throw new TamperedException("the stored state of " + table + " was altered");
        }
    }

    /** Retains the current hash for comparison with other nodes at this size. */
    synchronized void rememberHash() {
        if (recentHashes.isEmpty() || recentHashes.getLast().size() != size) {
            List<StateHash> next = new ArrayList<>(recentHashes);
            next.add(hash());
            recentHashes = List.copyOf(next.subList(Math.max(0, next.size() - MAX_RECENT_HASHES), next.size()));
        }
    }

    /** Returns the retained hashes, newest last. Never blocks. */
    List<StateHash> recentHashes() {
        return recentHashes;
    }

    synchronized StateHash hash() {
        SortedMap<String, String> hashes = new TreeMap<>();
        tables.values().stream()
                .filter(rows -> !rows.map.isEmpty())
                .forEach(rows -> hashes.put(
                        rows.table.name(),
                        Base64.getUrlEncoder().withoutPadding().encodeToString(rows.hash.digest())));
        return new StateHash(size, hashes);
    }

    /** Persists changes, so that the next start resumes from here. */
    synchronized void save() {
        if (size == saved || !file.isPersistent()) {
            return;
        }
        byte[] encrypted = ledger.cipher().encrypt(ledger.leaf(size - 1).id(), totalHash());
        file.save(ByteBuffer.allocate(Long.BYTES + encrypted.length)
                .putLong(size)
                .put(encrypted)
                .array());
        saved = size;
    }

    /**
     * Returns whether the file was closed by a failed write or {@link #close}. A new instance resumes from the last
     * save.
     */
    boolean isClosed() {
        return file.isClosed();
    }

    /** Aborts {@link #advanceTo}. Thread-safe. */
    void stop() {
        stopped = true;
    }

    @Override
    public synchronized void close() {
        stopped = true;
        file.close();
    }
}
