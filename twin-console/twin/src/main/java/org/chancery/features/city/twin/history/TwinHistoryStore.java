package org.chancery.features.city.twin.history;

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
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.journal.TwinEventCodec;

/**
 * Stores the journal's events, indexed for queries. Data is written in <i>segments</i>, each one transaction that ends
 * with a snapshot of the city. A killed node therefore replays one segment, and a past state is a snapshot plus part of
 * one segment. Queries include the open segment. Thread-safe.
 *
 * <p>Every method may throw {@link CorruptedException} or {@link UnavailableException}.
 */
public final class TwinHistoryStore implements AutoCloseable {

    private static final String FILE = "history.sqlite";

    private static final String SCHEMA = """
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
    private static final int SCHEMA_VERSION = (SCHEMA + List.of(ReadingQuality.values())).hashCode() | 1;

    private static final String SELECT_SEGMENT = "select size, last, known, described, reported from chapters ";

    /** Thrown if the file is corrupt. To recover, {@link #delete} it. */
    public static final class CorruptedException extends RuntimeException {
        public CorruptedException(Throwable cause) {
            super(cause);
        }
    }

    /** Thrown if the file is temporarily unusable, for example on a full disk. To recover, reopen it. */
    public static final class UnavailableException extends RuntimeException {
        UnavailableException(Throwable cause) {
            super(cause);
        }
    }

    /** @param entry the index of the journal entry that contains the reading */
    public record IndexedReading(long entry, SensorReading reading) {}

    /**
     * The end of a segment.
     *
     * @param size the journal size at that point
     * @param lastEntryId the id of the last entry
     * @param recordedAt the time of the last batch
     * @param entitySnapshot the number of the entity snapshot, see {@link #loadSnapshot}
     * @param valueSnapshot the number of the snapshot of readings and commands
     */
    public record Segment(long size, UUID lastEntryId, Instant recordedAt, long entitySnapshot, long valueSnapshot) {}

    private final SqliteDatabase database;
    private final ReadingRepository readings;

    /** Opens the store in this directory, creating it if missing. */
    public TwinHistoryStore(Path directory) {
        database = new SqliteDatabase(directory.resolve(FILE));
        readings = new ReadingRepository(database);
        try {
            int version = database.queryFirst("pragma user_version", row -> row.getInt(1))
                    .orElseThrow();
            if (version == 0) {
                database.executeScript(SCHEMA + "pragma user_version = " + SCHEMA_VERSION);
                database.commit();
            } else if (version != SCHEMA_VERSION) {
                throw new CorruptedException(
                        new IllegalStateException("the history file was written by another version"));
            }
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Deletes the store, which must be closed. */
    public static void delete(Path directory) {
        SqliteDatabase.delete(directory.resolve(FILE));
    }

    /** @param recordedAt must not be before the time of an earlier entry */
    public synchronized void add(long entry, Instant recordedAt, List<TwinEvent> events) {
        long millis = recordedAt.toEpochMilli();
        database.update("insert into entries values (?, ?)", millis, entry);
        for (int position = 0; position < events.size(); position++) {
            switch (events.get(position)) {
                case SensorReading it -> readings.add(entry, millis, it);
                case IngestFault it ->
                    database.update(
                            "insert into faults values (?, ?, ?, ?, ?)",
                            floorMillis(it.at()),
                            entry,
                            position,
                            it.device(),
                            TwinEventCodec.encode(it));
                case DeviceCommand it ->
                    database.update(
                            "insert into orders values (?, ?, ?, ?)",
                            it.caseNumber(),
                            entry,
                            position,
                            TwinEventCodec.encode(it));
                case TwinEvent.DocumentStored it
                when it.text().isPresent() ->
                    database.update(
                            "replace into kept values (?, ?, ?)",
                            it.collection(),
                            it.key(),
                            TwinEventCodec.encodeAll(List.of(it)));
                case TwinEvent.DocumentStored it ->
                    database.update("delete from kept where shelf = ? and key = ?", it.collection(), it.key());
                case TwinEvent.EntityUpserted it
                when it.entity().isPersonal() ->
                    database.update(
                            "insert or ignore into personal values (?, ?)",
                            it.entity().id(),
                            entry);
                case TwinEvent.EntityUpserted inTheSnapshots -> {}
                case TwinEvent.EntityRemoved inTheSnapshots -> {}
            }
        }
    }

    /**
     * Stores events that rebuild part of the city state.
     *
     * @return the number to pass to {@link #loadSnapshot}
     */
    public long saveSnapshot(List<TwinEvent> snapshot) {
        byte[] packed = TwinEventCodec.encodeAll(snapshot);
        synchronized (this) {
            return database.queryFirst(
                            "insert into snapshots (events) values (?) returning number", row -> row.getLong(1), packed)
                    .orElseThrow();
        }
    }

    public List<TwinEvent> loadSnapshot(long number) {
        try {
            return TwinEventCodec.decodeAll(loadSnapshotBytes(number).orElseThrow());
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new CorruptedException(e);
        }
    }

    private synchronized Optional<byte[]> loadSnapshotBytes(long snapshot) {
        return database.queryFirst("select events from snapshots where number = ?", row -> row.getBytes(1), snapshot);
    }

    public synchronized void commitSegment(Segment it) {
        readings.flushSegment(it.size());
        database.update(
                "insert into chapters values (?, ?, ?, ?, ?)",
                it.size(),
                it.lastEntryId().toString(),
                it.recordedAt().toEpochMilli(),
                it.entitySnapshot(),
                it.valueSnapshot());
        database.commit();
    }

    /**
     * Deletes the readings, faults and past states of the segments that ended by this time. The last segment, commands
     * and documents stay. Call it between segments.
     */
    public synchronized void deleteUntil(Instant cutoff) {
        database.queryFirst(
                        "select size from chapters where known > ? or size = (select max(size) from chapters)"
                                + " order by size limit 1",
                        row -> row.getLong(1),
                        floorMillis(cutoff))
                .flatMap(firstKept -> findSegment(firstKept - 1))
                .ifPresent(expired -> {
                    long end = expired.recordedAt().toEpochMilli();
                    database.update("delete from entries where known <= ? and entry < ?", end, expired.size());
                    database.update("delete from faults where at <= ? and entry < ?", end, expired.size());
                    readings.deleteUntil(expired.size());
                    // The first past state that remains starts from this segment's snapshots.
                    database.update("delete from chapters where size < ?", expired.size());
                    database.update(
                            "delete from snapshots where number < ? and number <> ?",
                            expired.valueSnapshot(),
                            expired.entitySnapshot());
                    database.commit();
                });
    }

    /** Finds the last segment that ended at or before this journal size. */
    public synchronized Optional<Segment> findSegment(long size) {
        return database.queryFirst(
                SELECT_SEGMENT + "where size <= ? order by size desc limit 1",
                row -> new Segment(
                        row.getLong(1),
                        UUID.fromString(row.getString(2)),
                        Instant.ofEpochMilli(row.getLong(3)),
                        row.getLong(4),
                        row.getLong(5)),
                size);
    }

    /** Returns the journal size up to the last batch recorded by this time. */
    public synchronized long sizeAt(Instant moment) {
        return database.queryFirst(
                        "select entry + 1 from entries where known <= ? order by known desc, entry desc limit 1",
                        row -> row.getLong(1),
                        floorMillis(moment))
                .orElse(0L);
    }

    /** Returns the stored entries in {@code [from, to)} recorded between {@code since} and {@code moment}. */
    public synchronized List<Long> entries(long from, long to, Instant since, Instant moment) {
        return database.query(
                "select entry from entries where known between ? and ? and entry >= ? and entry < ? order by known, entry",
                row -> row.getLong(1),
                floorMillis(since),
                floorMillis(moment),
                from,
                to);
    }

    public synchronized Optional<Instant> startTime() {
        return database.queryFirst(
                "select known from entries order by known limit 1", row -> Instant.ofEpochMilli(row.getLong(1)));
    }

    /** Returns every entity ever marked personal, with the first entry that marked it. */
    public synchronized List<Map.Entry<String, Long>> personalEntities() {
        return database.query("select id, entry from personal", row -> Map.entry(row.getString(1), row.getLong(2)));
    }

    public synchronized List<IndexedReading> readings(
            String device, String attribute, Instant from, Instant until, int limit) {
        return limit <= 0
                ? List.of()
                : readings.findBetween(
                        new SeriesKey(device, attribute), ceilingMillis(from), ceilingMillis(until), limit);
    }

    /**
     * @param device empty for all devices
     * @param includePersonal whether to include faults of personal devices
     */
    public synchronized List<IngestFault> faults(
            String device, Instant from, Instant until, int limit, boolean includePersonal) {
        return database.query(
                "select event from faults where " + (device.isEmpty() ? "?1 = ''" : "device = ?1")
                        + " and at >= ?2 and at < ?3 and (?4 or device not in (select id from personal))"
                        + " order by at desc, entry desc, place desc limit ?5",
                row -> (IngestFault) TwinEventCodec.decode(row.getBytes(1)),
                device,
                floorMillis(from),
                ceilingMillis(until),
                includePersonal,
                Math.max(0, limit));
    }

    public synchronized List<DeviceCommand> commands(String caseNumber) {
        return database.query(
                "select event from orders where case_number = ? order by entry, place",
                row -> (DeviceCommand) TwinEventCodec.decode(row.getBytes(1)),
                caseNumber);
    }

    public synchronized SortedMap<String, String> documents(String collection) {
        SortedMap<String, String> stored = new TreeMap<>();
        database.query(
                        "select key, event from kept where shelf = ?",
                        row -> Map.entry(row.getString(1), decodeText(row.getBytes(2))),
                        collection)
                .forEach(one -> stored.put(one.getKey(), one.getValue()));
        return Collections.unmodifiableSortedMap(stored);
    }

    public synchronized Optional<String> document(String collection, String key) {
        return database.queryFirst(
                "select event from kept where shelf = ? and key = ?",
                row -> decodeText(row.getBytes(1)),
                collection,
                key);
    }

    private static String decodeText(byte[] stored) {
        return ((TwinEvent.DocumentStored) TwinEventCodec.decodeAll(stored).getFirst())
                .text()
                .orElseThrow();
    }

    /** Converts to epoch milliseconds without overflow, even for {@link Instant#MIN} and {@link Instant#MAX}. */
    private static long floorMillis(Instant instant) {
        long limit = Long.MAX_VALUE / 1000 - 1;
        return Math.clamp(instant.getEpochSecond(), -limit, limit) * 1000 + instant.getNano() / 1_000_000;
    }

    private static long ceilingMillis(Instant instant) {
        return floorMillis(instant) + (instant.getNano() % 1_000_000 == 0 ? 0 : 1);
    }

    /** Closes the store, discarding the open segment. */
    @Override
    public synchronized void close() {
        database.close();
    }
}
