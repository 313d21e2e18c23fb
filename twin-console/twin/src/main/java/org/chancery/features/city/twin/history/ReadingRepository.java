package org.chancery.features.city.twin.history;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.history.TwinHistoryStore.IndexedReading;

/**
 * Stores readings. The open segment is buffered in memory; when it ends, one row per series is appended. One row per
 * reading, keyed by device and time, would dirty a page per device on every commit. Not thread-safe.
 */
final class ReadingRepository {

    /**
     * Readings further than this from their arrival are left out of a segment's span, so that one wrong clock does not
     * widen every span.
     */
    private static final long OUTLIER_THRESHOLD_MILLIS = Duration.ofHours(1).toMillis();

    /** Orders by time. Identical readings compare equal, which deduplicates them. */
    private static final Comparator<IndexedReading> BY_TIME = Comparator.comparing(
                    (IndexedReading indexed) -> indexed.reading().at())
            .thenComparingLong(indexed -> indexed.reading().sequence())
            .thenComparing(indexed -> indexed.reading().value().toString())
            .thenComparing(indexed -> indexed.reading().quality());

    private final SqliteDatabase database;
    private final Map<SeriesKey, ReadingChunk> openChunks = new HashMap<>();

    private record Span(long segment, long latest) {}

    ReadingRepository(SqliteDatabase database) {
        this.database = database;
    }

    /** @param recordedAt the arrival time, in epoch milliseconds */
    void add(long entry, long recordedAt, SensorReading reading) {
        ReadingChunk chunk = openChunks.computeIfAbsent(
                new SeriesKey(reading.device(), reading.attribute()), series -> new ReadingChunk());
        chunk.add(entry, reading);
        chunk.hasOutliers |= chunk.lastTimestamp() < recordedAt - OUTLIER_THRESHOLD_MILLIS
                || chunk.lastTimestamp() > recordedAt + OUTLIER_THRESHOLD_MILLIS;
    }

    void flushSegment(long segment) {
        Map<Long, ReadingChunk> bySeriesId = new TreeMap<>();
        openChunks.forEach(
                (series, chunk) -> bySeriesId.put(findSeriesId(series).orElseGet(() -> insertSeries(series)), chunk));
        bySeriesId.forEach((series, chunk) -> {
            byte[] packed = chunk.toBytes();
            database.update(
                    "insert into runs values (?, ?, ?, ?)", segment, series, ReadingChunk.checksum(packed), packed);
            if (chunk.hasOutliers) {
                database.update(
                        "insert into strays values (?, ?, ?, ?)", series, chunk.latest, segment, chunk.earliest);
            }
        });
        List<ReadingChunk> regular =
                openChunks.values().stream().filter(chunk -> !chunk.hasOutliers).toList();
        if (!regular.isEmpty()) {
            database.update(
                    "insert into spans values (?, ?, ?)",
                    regular.stream().mapToLong(chunk -> chunk.latest).max().orElseThrow(),
                    segment,
                    regular.stream().mapToLong(chunk -> chunk.earliest).min().orElseThrow());
        }
        openChunks.clear();
    }

    /** Deletes the readings of this segment and of all earlier ones. */
    void deleteUntil(long segment) {
        if (database.queryFirst("select 1 from runs where chapter <= ? limit 1", row -> true, segment)
                .isPresent()) {
            List.of("runs", "spans", "strays")
                    .forEach(table -> database.update("delete from " + table + " where chapter <= ?", segment));
        }
    }

    private Optional<Long> findSeriesId(SeriesKey series) {
        return database.queryFirst(
                "select number from series where device = ? and attribute = ?",
                row -> row.getLong(1),
                series.device(),
                series.attribute());
    }

    private long insertSeries(SeriesKey series) {
        database.update("insert into series (device, attribute) values (?, ?)", series.device(), series.attribute());
        return findSeriesId(series).orElseThrow();
    }

    /** Returns the newest readings in {@code [from, until)} (epoch milliseconds), up to the limit; oldest first. */
    List<IndexedReading> findBetween(SeriesKey series, long from, long until, int limit) {
        NavigableSet<IndexedReading> newest = new TreeSet<>(BY_TIME);
        Optional.ofNullable(openChunks.get(series))
                .ifPresent(chunk ->
                        collectNewest(newest, ReadingChunk.decode(series, chunk.toBytes()), from, until, limit));
        findSeriesId(series).ifPresent(seriesId -> {
            for (Span span : findSpans(seriesId, from, until)) {
                if (newest.size() == limit && span.latest() < millis(newest.first())) {
                    break;
                }
                database.queryFirst(
                                "select checksum, readings from runs where chapter = ? and series = ?",
                                row -> read(series, row),
                                span.segment(),
                                seriesId)
                        .ifPresent(chunk -> collectNewest(newest, chunk, from, until, limit));
            }
        });
        return List.copyOf(newest);
    }

    private List<Span> findSpans(long series, long from, long until) {
        return database.query("""
                select chapter, latest from spans where latest >= ?2 and earliest < ?3
                union all select chapter, latest from strays where series = ?1 and latest >= ?2 and earliest < ?3
                order by latest desc""", row -> new Span(row.getLong(1), row.getLong(2)), series, from, until);
    }

    private static List<IndexedReading> read(SeriesKey series, ResultSet row) throws SQLException {
        byte[] packed = row.getBytes(2);
        if (ReadingChunk.checksum(packed) != row.getInt(1)) {
            throw new IllegalArgumentException("a chunk of readings does not match its checksum");
        }
        return ReadingChunk.decode(series, packed);
    }

    private static void collectNewest(
            NavigableSet<IndexedReading> newest, List<IndexedReading> chunk, long from, long until, int limit) {
        for (IndexedReading indexed : chunk) {
            if (millis(indexed) >= from && millis(indexed) < until && newest.add(indexed) && newest.size() > limit) {
                newest.pollFirst();
            }
        }
    }

    private static long millis(IndexedReading indexed) {
        return indexed.reading().at().toEpochMilli();
    }
}
