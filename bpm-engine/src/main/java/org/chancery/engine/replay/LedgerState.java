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
 * What every row is according to the ledger, after its first leaves: kept leaf by leaf from the row images alone, in a
 * file beside the database that never looks into it. With it the hash of this state.
 *
 * <p>The file is a cache. What it says is believed if its hashes were sealed under the group's key for this ledger, and
 * its rows give them; otherwise it is made anew from the first leaf on. Thread-safe; whoever needs several answers about
 * one state holds its monitor.
 */
final class LedgerState implements AutoCloseable {

    /**
     * A row as the ledger has it.
     *
     * @param id its key as bytes
     * @param values of all columns; {@code null} if the ledger has no such row
     */
    record Row(byte[] id, Object[] key, Object[] values) {}

    /** What is kept here is not what the ledger said: somebody wrote into the file. */
    static final class Altered extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Altered(String what) {
            super(what);
        }
    }

    /** Nodes that never rest at the same size meet at each multiple of this. */
    private static final int MEETING = 256;

    private static final int REMEMBERED = 32;

    /** Rows that are handed over at once: one may have megabytes. */
    private static final long PAGE_BYTES = 8L * 1024 * 1024;

    /** Noted while the file is filled: it follows from no leaf. */
    private static final byte[] NOTHING = new byte[Long.BYTES];

    private final Ledger ledger;
    private final Schema schema;
    private final LeafImages images;
    private final StateFile file;
    private final SortedMap<String, HashedRows> tables = new TreeMap<>();
    /** The newest last. Replaced as a whole, so that whoever asks need not wait. */
    private volatile List<StateHash> states = List.of();

    private long size;
    private long saved;
    private long every = Long.MAX_VALUE;
    private Consumer<FrozenState> reached = FrozenState::close;
    private volatile boolean stopped;

    /**
     * @param marks the tables of marks
     * @param file where it is kept; in memory if there is none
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

    /** The file in a folder. */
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
                return false; // who was shut out since could have made it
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
        } catch (RuntimeException unusable) { // whatever stands there
            return false;
        }
    }

    /** Begins anew: the next leaf is the first. */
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
     * Hands over the state after each multiple of so many leaves, while it goes on. Of several that are passed at once only
     * the last one.
     *
     * @param taker closes what it gets; must not wait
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

    /** A member wrote these rows, and the ledger tells of others. */
    static final class Contradicted extends IOException {
        private static final long serialVersionUID = 1;

        private Contradicted() {
            super("its rows do not match the hash in the ledger");
        }
    }

    /** Reads rows from elsewhere. */
    @FunctionalInterface
    interface Source {
        void read(Schema schema, SnapshotFile.Taker taker) throws IOException;
    }

    /**
     * Takes all rows of a snapshot in place of its own.
     *
     * @param leaves from which they follow
     * @param total hash that they must have, {@link StateHash#total}
     * @throws Contradicted if they have another one; the state then begins anew
     * @throws IOException if they cannot be read; likewise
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

    /** How many leaves the state follows from. */
    synchronized long size() {
        return size;
    }

    /** What a leaf does to rows. */
    List<RowImage> images(long leaf) {
        return images.of(leaf);
    }

    /**
     * Applies the next leaves until there are {@code wanted}, or all that the ledger has.
     *
     * @throws IllegalStateException if this is stopped before
     * @throws Divergence if a leaf cannot be read here
     * @throws Altered if a leaf does not follow from those before
     */
    void to(long wanted) {
        long last = Math.min(wanted, ledger.head().size());
        while (next(last)) {
            // one leaf at a time, so that others come in between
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
        if (size % every == 0 && ledger.head().size() < size + every) { // or the next one would be out of date at once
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

    /** All tables that the ledger determines, the marks among them, in alphabetical order. */
    List<Table> tables() {
        return tables.values().stream().map(rows -> rows.table).toList();
    }

    /**
     * The next rows of a table, at most {@code most}, and no more than memory may hold at once; none at its end.
     *
     * @param after key of the last one before; empty from the first on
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
     * Whether rows are those of a table.
     *
     * @param rows their hash, which is used up
     * @param number of them: 65,536 copies of a row add nothing to a hash
     * @param except keys of those that were left out of it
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
     * Reads a whole table and holds it against its hash, which stands in memory: others can write the file. To be called
     * before anything rests on a difference.
     *
     * @throws Altered if its rows are not those that the ledger gave
     */
    synchronized void requireSound(String table) {
        if (!tables.get(table).isSound()) {
            throw new Altered("the stored state of " + table + " was altered");
        }
    }

    /** Remembers the present state's hash for whoever compares with another node at this size. */
    synchronized void remember() {
        if (states.isEmpty() || states.getLast().size() != size) {
            List<StateHash> next = new ArrayList<>(states);
            next.add(hash());
            states = List.copyOf(next.subList(Math.max(0, next.size() - REMEMBERED), next.size()));
        }
    }

    /** The states that are remembered, the newest last. Never waits. */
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

    /** Saves what is new, so that the next start goes on from here. */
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

    /** Whether its file was closed, by a write that failed or by {@link #close}; another one goes on from what was saved. */
    boolean isLost() {
        return file.isLost();
    }

    /** Ends {@link #to}; any thread may call it. */
    void stop() {
        stopped = true;
    }

    @Override
    public synchronized void close() {
        stopped = true;
        file.close();
    }
}
