package org.chancery.twin.history;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.journal.EventFormat;

/**
 * Stores the journal's events, indexed for queries. Data is written in <i>segments</i>, each one transaction that ends
 * with a snapshot of the city. A killed node therefore replays one segment, and a past state is a snapshot plus part of
 * one segment. Queries include the open segment. Thread-safe.
 *
 * <p>Every method may throw {@link Damaged} or {@link Unavailable}.
 */
public final class History implements AutoCloseable {

    private static final String FILE = "history.sqlite";

    private static final String TABLES = """
            create table entries (known, entry, primary key (known, entry)) without rowid;
            create table chapters (size integer primary key, last, known, described, reported);
            create table snapshots (number integer primary key, events);
            create table series (number integer primary key, device, attribute, unique (device, attribute));
            create table runs (chapter, series, checksum, readings, primary key (chapter, series)) without rowid;
            create table spans (latest, chapter, earliest, primary key (latest, chapter)) without rowid;
            create table strays (series, latest, chapter, earliest, primary key (series, latest, chapter)) without rowid;
            create table faults (at, entry, place, device, event, primary key (at, entry, place)) without rowid;
            create index faults_of_device on faults (device, at);
            create table orders (case_number, entry, place, event, primary key (case_number, entry, place))
                without rowid;
            create table kept (shelf, key, event, primary key (shelf, key));
            create table personal (id primary key, entry) without rowid;
            """;

    /** Derived from everything the file format depends on. A file with another version is rebuilt. */
    private static final int LAYOUT = (TABLES + List.of(Quality.values())).hashCode() | 1;

    private static final String CHAPTER = "select size, last, known, described, reported from chapters ";

    /** Thrown if the file is corrupt. To recover, {@link #delete} it. */
    public static final class Damaged extends RuntimeException {
        public Damaged(Throwable cause) {
            super(cause);
        }
    }

    /** Thrown if the file is temporarily unusable, for example on a full disk. To recover, reopen it. */
    public static final class Unavailable extends RuntimeException {
        Unavailable(Throwable cause) {
            super(cause);
        }
    }

    /** @param entry the index of the journal entry that contains the reading */
    public record Placed(long entry, Reading reading) {}

    /**
     * The end of a segment.
     *
     * @param size the journal size at that point
     * @param last the id of the last entry
     * @param known the time of the last batch
     * @param described the number of the entity snapshot, see {@link #snapshot}
     * @param reported the number of the snapshot of readings and commands
     */
    public record Chapter(long size, UUID last, Instant known, long described, long reported) {}

    private final Database database;
    private final Readings readings;

    /** Opens the store in this directory, creating it if missing. */
    public History(Path folder) {
        database = new Database(folder.resolve(FILE));
        readings = new Readings(database);
        try {
            int layout =
                    database.first("pragma user_version", row -> row.getInt(1)).orElseThrow();
            if (layout == 0) {
                database.script(TABLES + "pragma user_version = " + LAYOUT);
                database.commit();
            } else if (layout != LAYOUT) {
                throw new Damaged(new IllegalStateException("the history file was written by another version"));
            }
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Deletes the store, which must be closed. */
    public static void delete(Path folder) {
        Database.delete(folder.resolve(FILE));
    }

    /** @param known must not be before the time of an earlier entry */
    public synchronized void add(long entry, Instant known, List<Event> events) {
        long millis = known.toEpochMilli();
        database.change("insert into entries values (?, ?)", millis, entry);
        for (int place = 0; place < events.size(); place++) {
            switch (events.get(place)) {
                case Reading it -> readings.add(entry, millis, it);
                case Fault it ->
                    database.change(
                            "insert into faults values (?, ?, ?, ?, ?)",
                            floor(it.at()),
                            entry,
                            place,
                            it.device(),
                            EventFormat.write(it));
                case Order it ->
                    database.change(
                            "insert into orders values (?, ?, ?, ?)",
                            it.caseNumber(),
                            entry,
                            place,
                            EventFormat.write(it));
                case Event.Kept it
                when it.text().isPresent() ->
                    database.change(
                            "replace into kept values (?, ?, ?)",
                            it.shelf(),
                            it.key(),
                            EventFormat.writeAll(List.of(it)));
                case Event.Kept it ->
                    database.change("delete from kept where shelf = ? and key = ?", it.shelf(), it.key());
                case Event.Described it
                when it.entity().isPersonal() ->
                    database.change(
                            "insert or ignore into personal values (?, ?)",
                            it.entity().id(),
                            entry);
                case Event.Described inTheSnapshots -> {}
                case Event.Removed inTheSnapshots -> {}
            }
        }
    }

    /**
     * Stores events that rebuild part of the city state.
     *
     * @return the number to pass to {@link #snapshot}
     */
    public long keep(List<Event> snapshot) {
        byte[] packed = EventFormat.writeAll(snapshot);
        synchronized (this) {
            return database.first(
                            "insert into snapshots (events) values (?) returning number", row -> row.getLong(1), packed)
                    .orElseThrow();
        }
    }

    public List<Event> snapshot(long number) {
        try {
            return EventFormat.readAll(packed(number).orElseThrow());
        } catch (IllegalArgumentException | NoSuchElementException notAsWritten) {
            throw new Damaged(notAsWritten);
        }
    }

    private synchronized Optional<byte[]> packed(long snapshot) {
        return database.first("select events from snapshots where number = ?", row -> row.getBytes(1), snapshot);
    }

    public synchronized void end(Chapter it) {
        readings.endChapter(it.size());
        database.change(
                "insert into chapters values (?, ?, ?, ?, ?)",
                it.size(),
                it.last().toString(),
                it.known().toEpochMilli(),
                it.described(),
                it.reported());
        database.commit();
    }

    /** Finds the last segment that ended at or before this journal size. */
    public synchronized Optional<Chapter> chapter(long size) {
        return database.first(
                CHAPTER + "where size <= ? order by size desc limit 1",
                row -> new Chapter(
                        row.getLong(1),
                        UUID.fromString(row.getString(2)),
                        Instant.ofEpochMilli(row.getLong(3)),
                        row.getLong(4),
                        row.getLong(5)),
                size);
    }

    /** Returns the journal size up to the last batch recorded by this time. */
    public synchronized long sizeAt(Instant moment) {
        return database.first(
                        "select entry + 1 from entries where known <= ? order by known desc, entry desc limit 1",
                        row -> row.getLong(1),
                        floor(moment))
                .orElse(0L);
    }

    /** Returns the stored entries in {@code [from, to)} recorded between {@code since} and {@code moment}. */
    public synchronized List<Long> entries(long from, long to, Instant since, Instant moment) {
        return database.all(
                "select entry from entries where known between ? and ? and entry >= ? and entry < ? order by known, entry",
                row -> row.getLong(1),
                floor(since),
                floor(moment),
                from,
                to);
    }

    public synchronized Optional<Instant> since() {
        return database.first(
                "select known from entries order by known limit 1", row -> Instant.ofEpochMilli(row.getLong(1)));
    }

    /** Returns every entity ever marked personal, with the first entry that marked it. */
    public synchronized List<Map.Entry<String, Long>> personal() {
        return database.all("select id, entry from personal", row -> Map.entry(row.getString(1), row.getLong(2)));
    }

    public synchronized List<Placed> readings(String device, String attribute, Instant from, Instant until, int most) {
        return most <= 0
                ? List.of()
                : readings.between(new Series(device, attribute), ceiling(from), ceiling(until), most);
    }

    /**
     * @param device empty for all devices
     * @param personal whether to include faults of personal devices
     */
    public synchronized List<Fault> faults(String device, Instant from, Instant until, int most, boolean personal) {
        return database.all(
                "select event from faults where " + (device.isEmpty() ? "?1 = ''" : "device = ?1")
                        + " and at >= ?2 and at < ?3 and (?4 or device not in (select id from personal))"
                        + " order by at desc, entry desc, place desc limit ?5",
                row -> (Fault) EventFormat.read(row.getBytes(1)),
                device,
                floor(from),
                ceiling(until),
                personal,
                Math.max(0, most));
    }

    public synchronized List<Order> orders(String caseNumber) {
        return database.all(
                "select event from orders where case_number = ? order by entry, place",
                row -> (Order) EventFormat.read(row.getBytes(1)),
                caseNumber);
    }

    public synchronized SortedMap<String, String> kept(String shelf) {
        SortedMap<String, String> kept = new TreeMap<>();
        database.all(
                        "select key, event from kept where shelf = ?",
                        row -> Map.entry(row.getString(1), text(row.getBytes(2))),
                        shelf)
                .forEach(one -> kept.put(one.getKey(), one.getValue()));
        return Collections.unmodifiableSortedMap(kept);
    }

    public synchronized Optional<String> kept(String shelf, String key) {
        return database.first(
                "select event from kept where shelf = ? and key = ?", row -> text(row.getBytes(1)), shelf, key);
    }

    private static String text(byte[] kept) {
        return ((Event.Kept) EventFormat.readAll(kept).getFirst()).text().orElseThrow();
    }

    /** Converts to epoch milliseconds without overflow, even for {@link Instant#MIN} and {@link Instant#MAX}. */
    private static long floor(Instant instant) {
        long limit = Long.MAX_VALUE / 1000 - 1;
        return Math.clamp(instant.getEpochSecond(), -limit, limit) * 1000 + instant.getNano() / 1_000_000;
    }

    private static long ceiling(Instant instant) {
        return floor(instant) + (instant.getNano() % 1_000_000 == 0 ? 0 : 1);
    }

    /** Closes the store, discarding the open segment. */
    @Override
    public synchronized void close() {
        database.close();
    }
}
