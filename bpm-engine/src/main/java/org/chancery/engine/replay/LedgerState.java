package org.chancery.engine.replay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.chancery.engine.StateHash;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.RowImage.Change;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.SetHash;
import org.chancery.engine.image.Table;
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
final class LedgerState implements AutoCloseable {

    /**
     * A row according to the ledger.
     *
     * @param id the encoded key
     * @param values the values of all columns; {@code null} if the ledger has no such row
     */
    record Row(byte[] id, Object[] key, Object[] values) {}

    /** Thrown if the file was modified externally and no longer matches the ledger. */
    static final class Altered extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Altered(String what) {
            super(what);
        }
    }

    /** Hashes are retained at multiples of this size, so busy nodes have common points to compare. */
    private static final int MEETING = 256;

    private static final int REMEMBERED = 32;

    /** Maximum bytes per page of rows, since one row may be megabytes. */
    private static final long PAGE_BYTES = 8L * 1024 * 1024;

    /** Saved while a snapshot is loading, to mark the file as incomplete. */
    private static final byte[] NOTHING = new byte[Long.BYTES];

    private final Ledger ledger;
    private final Schema schema;
    private final LeafImages images;
    private final StateFile file;
    private final SortedMap<String, HashedRows> tables = new TreeMap<>();
    /** Newest last. Copy-on-write, so readers never block. */
    private volatile List<StateHash> states = List.of();

    private long size;
    private long saved;
    private long every = Long.MAX_VALUE;
    private Consumer<FrozenState> reached = FrozenState::close;
    private volatile boolean stopped;

    /**
     * @param marks the leaf marker tables
     * @param file the backing file; empty for an in-memory store
     */
    LedgerState(Ledger ledger, Schema schema, List<Table> marks, Optional<Path> file) {
        this.ledger = ledger;
        this.schema = schema;
        this.images = new LeafImages(ledger, schema, marks);
        this.file = StateFile.open(file);
        List<Table> all = new ArrayList<>(schema.tables());
        all.addAll(marks);
        all.forEach(table -> tables.put(table.name(), new HashedRows(table, this.file.map(table.name()))));
        if (!goesOn()) {
            forget();
        }
    }

    /** Returns the path of the state file in a directory. */
    static Path in(Path folder) {
        return folder.resolve("ledger-state.mv.db");
    }

    private boolean goesOn() {
        Optional<byte[]> note = file.note();
        if (note.isEmpty()) {
            return false;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(note.get());
            long leaves = in.getLong();
            if (leaves < 1 || leaves > ledger.head().size()) {
                return false;
            }
            byte[] sealed = new byte[in.remaining()];
            in.get(sealed);
            if (!ledger.cipher().isNewest(sealed)) {
                return false; // a removed member could have forged it with the old key
            }
            ByteBuffer told =
                    ByteBuffer.wrap(ledger.cipher().open(ledger.leaf(leaves - 1).id(), sealed));
            byte[] fingerprint = new byte[Schema.FINGERPRINT_LENGTH];
            told.get(fingerprint);
            size = leaves;
            saved = leaves;
            OptionalInt version = schema.versionOf(fingerprint);
            return version.isPresent()
                    && tables.values().stream().allMatch(rows -> rows.goOn(version.getAsInt(), told))
                    && !told.hasRemaining();
        } catch (RuntimeException unusable) { // the file may contain anything
            return false;
        }
    }

    /** Clears the state, so that it is rebuilt from the first leaf. */
    synchronized void forget() {
        size = 0;
        saved = 0;
        states = List.of();
        tables.values().forEach(rows -> {
            rows.map.clear();
            rows.hash = new SetHash();
        });
    }

    /**
     * Publishes a frozen state at each multiple of the interval. When catching up, only the last one is published.
     *
     * @param taker must close each state and must not block
     */
    synchronized void freezeEach(long leaves, Consumer<FrozenState> taker) {
        every = leaves;
        reached = taker;
    }

    private FrozenState freeze() {
        Runnable release = file.hold();
        Map<String, Cursor<byte[], byte[]>> rows = new TreeMap<>();
        tables.forEach((name, of) -> rows.put(name, of.map.cursor(null)));
        return new FrozenState(hash(), ledger.leaf(size - 1).id(), schema.fingerprint(), rows, release);
    }

    /** Thrown if a member's snapshot does not match the hash in the ledger. */
    static final class Contradicted extends IOException {
        private static final long serialVersionUID = 1;

        private Contradicted() {
            super("its rows do not match the hash in the ledger");
        }
    }

    /** Supplies the rows of a snapshot. */
    @FunctionalInterface
    interface Source {
        void read(Schema schema, SnapshotFile.Taker taker) throws IOException;
    }

    /**
     * Replaces all rows with those of a snapshot. On failure, the state is reset.
     *
     * @param leaves the ledger size that the snapshot represents
     * @param total the expected {@link StateHash#total}
     * @throws Contradicted if the hash differs
     * @throws IOException if the rows cannot be read
     */
    synchronized void become(long leaves, String total, Source source) throws IOException {
        forget();
        boolean whole = false;
        try {
            source.read(schema, this::take);
            size = leaves;
            if (!hash().total().equals(total)) {
                throw new Contradicted();
            }
            save();
            whole = true;
        } finally {
            if (!whole) {
                forget();
            }
        }
    }

    private void take(String table, byte[] row) throws IOException {
        HashedRows rows = tables.get(table);
        if (rows == null) {
            throw new IOException("it has a table " + table + ", which is not known here");
        }
        Object[] key = RowBytes.keyOf(rows.table, RowBytes.values(rows.table, row));
        if (Arrays.asList(key).contains(null)) {
            throw new IOException("it has a row of " + table + " without a key");
        }
        if (rows.map.put(RowBytes.key(rows.table, key), row) != null) {
            throw new IOException("it has a row of " + table + " twice");
        }
        rows.hash.add(row);
        if (file.isFull()) {
            file.save(NOTHING);
        }
    }

    /** Returns the number of applied leaves. */
    synchronized long size() {
        return size;
    }

    /** Returns the row changes of a leaf. */
    List<RowImage> images(long leaf) {
        return images.of(leaf);
    }

    /**
     * Applies leaves up to the target size or the end of the ledger.
     *
     * @throws IllegalStateException if stopped first
     * @throws Divergence if this node cannot read a leaf
     * @throws Altered if a leaf does not apply to the current state
     */
    void to(long wanted) {
        long last = Math.min(wanted, ledger.head().size());
        while (next(last)) {
            // release the lock after each leaf
        }
    }

    private synchronized boolean next(long wanted) {
        if (size >= wanted) {
            return false;
        }
        if (stopped) {
            throw new IllegalStateException("the ledger state store is closed");
        }
        for (RowImage image : images.of(size)) {
            apply(image);
        }
        size++;
        if (size % MEETING == 0) {
            remember();
        }
        if (size % every == 0 && ledger.head().size() < size + every) { // skip a snapshot that would be superseded immediately
            reached.accept(freeze());
        }
        if (file.isFull()) {
            save();
        }
        return true;
    }

    private void apply(RowImage image) {
        Table table = image.table();
        HashedRows rows = tables.get(table.name());
        byte[] key = RowBytes.key(table, image.key());
        byte[] before = rows.map.get(key);
        if ((before == null) != (image.change() == Change.INSERT)) {
            throw new Altered("leaf " + size + " does not apply: " + image.change() + " in " + table.name()
                    + (before == null ? " found no row" : " found a row"));
        }
        if (image.change() == Change.DELETE) {
            rows.remove(key, before);
            return;
        }
        Object[] values = before == null ? new Object[table.columns().size()] : RowBytes.values(table, before);
        for (int i = 0; i < image.columns().length; i++) {
            values[image.columns()[i]] = image.values()[i];
        }
        rows.put(key, before, RowBytes.key(table, RowBytes.keyOf(table, values)), RowBytes.of(table, values));
    }

    /** Returns all tables derived from the ledger, including the marker tables, in alphabetical order. */
    List<Table> tables() {
        return tables.values().stream().map(rows -> rows.table).toList();
    }

    /**
     * Returns the next page of a table, bounded by count and bytes; empty at the end.
     *
     * @param after the last key of the previous page; empty for the first page
     */
    synchronized List<Row> next(Table table, Optional<byte[]> after, int most) {
        MVMap<byte[], byte[]> map = tables.get(table.name()).map;
        byte[] first = after.isPresent() ? map.higherKey(after.get()) : map.firstKey();
        List<Row> next = new ArrayList<>();
        if (first != null) {
            var cursor = map.cursor(first);
            long bytes = 0;
            while (next.size() < most && bytes < PAGE_BYTES && cursor.hasNext()) {
                byte[] id = cursor.next();
                bytes += cursor.getValue().length;
                Object[] values = RowBytes.values(table, cursor.getValue());
                next.add(new Row(id, RowBytes.keyOf(table, values), values));
            }
        }
        return next;
    }

    synchronized Row row(Table table, Object[] key) {
        byte[] id = RowBytes.key(table, key);
        byte[] row = tables.get(table.name()).map.get(id);
        return new Row(id, key, row == null ? null : RowBytes.values(table, row));
    }

    synchronized long count(Table table) {
        return tables.get(table.name()).map.sizeAsLong();
    }

    /**
     * Returns whether a set of rows equals the table.
     *
     * @param rows their hash, which this call modifies
     * @param number their count, needed because 65,536 copies of a row leave the hash unchanged
     * @param except the keys of rows left out of the hash
     */
    synchronized boolean has(Table table, SetHash rows, long number, Set<ByteBuffer> except) {
        HashedRows own = tables.get(table.name());
        List<byte[]> others = except.stream()
                .map(key -> own.map.get(key.array()))
                .filter(Objects::nonNull)
                .toList();
        others.forEach(rows::add);
        return rows.equals(own.hash) && number + others.size() == own.map.sizeAsLong();
    }

    /**
     * Verifies a whole table against its in-memory hash, since the file can be modified externally. Must be called
     * before acting on a difference.
     *
     * @throws Altered if the rows do not match
     */
    synchronized void requireSound(String table) {
        if (!tables.get(table).isSound()) {
            throw new Altered("the stored state of " + table + " was altered");
        }
    }

    /** Retains the current hash for comparison with other nodes at this size. */
    synchronized void remember() {
        if (states.isEmpty() || states.getLast().size() != size) {
            List<StateHash> next = new ArrayList<>(states);
            next.add(hash());
            states = List.copyOf(next.subList(Math.max(0, next.size() - REMEMBERED), next.size()));
        }
    }

    /** Returns the retained hashes, newest last. Never blocks. */
    List<StateHash> states() {
        return states;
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
        ByteBuffer told = ByteBuffer.allocate(Schema.FINGERPRINT_LENGTH + tables.size() * SetHash.LENGTH)
                .put(schema.fingerprint());
        tables.values().forEach(rows -> told.put(rows.hash.bytes()));
        byte[] sealed = ledger.cipher().seal(ledger.leaf(size - 1).id(), told.array());
        file.save(ByteBuffer.allocate(Long.BYTES + sealed.length)
                .putLong(size)
                .put(sealed)
                .array());
        saved = size;
    }

    /**
     * Returns whether the file was closed by a failed write or {@link #close}. A new instance resumes from the last
     * save.
     */
    boolean isLost() {
        return file.isLost();
    }

    /** Aborts {@link #to}. Thread-safe. */
    void stop() {
        stopped = true;
    }

    @Override
    public synchronized void close() {
        stopped = true;
        file.close();
    }
}
