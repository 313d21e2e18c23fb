package org.chancery.twin.history;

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
import org.chancery.twin.Reading;
import org.chancery.twin.history.History.Placed;

/**
 * Stores readings. The open segment is buffered in memory; when it ends, one row per series is appended. One row per
 * reading, keyed by device and time, would dirty a page per device on every commit. Not thread-safe.
 */
final class Readings {

    /**
     * Readings further than this from their arrival are left out of a segment's span, so that one wrong clock does not
     * widen every span.
     */
    private static final long NEAR = Duration.ofHours(1).toMillis();

    /** Orders by time. Identical readings compare equal, which deduplicates them. */
    private static final Comparator<Placed> BY_TIME = Comparator.comparing(
                    (Placed one) -> one.reading().at())
            .thenComparingLong(one -> one.reading().sequence())
            .thenComparing(one -> one.reading().value().toString())
            .thenComparing(one -> one.reading().quality());

    private final Database database;
    private final Map<Series, Run> open = new HashMap<>();

    private record Span(long chapter, long latest) {}

    Readings(Database database) {
        this.database = database;
    }

    /** @param known the arrival time, in epoch milliseconds */
    void add(long entry, long known, Reading reading) {
        Run run = open.computeIfAbsent(new Series(reading.device(), reading.attribute()), series -> new Run());
        run.add(entry, reading);
        run.strays |= run.at() < known - NEAR || run.at() > known + NEAR;
    }

    void endChapter(long chapter) {
        Map<Long, Run> byNumber = new TreeMap<>();
        open.forEach((series, run) -> byNumber.put(number(series).orElseGet(() -> enter(series)), run));
        byNumber.forEach((series, run) -> {
            byte[] packed = run.packed();
            database.change("insert into runs values (?, ?, ?, ?)", chapter, series, Run.checksum(packed), packed);
            if (run.strays) {
                database.change("insert into strays values (?, ?, ?, ?)", series, run.latest, chapter, run.earliest);
            }
        });
        List<Run> near = open.values().stream().filter(run -> !run.strays).toList();
        if (!near.isEmpty()) {
            database.change(
                    "insert into spans values (?, ?, ?)",
                    near.stream().mapToLong(run -> run.latest).max().orElseThrow(),
                    chapter,
                    near.stream().mapToLong(run -> run.earliest).min().orElseThrow());
        }
        open.clear();
    }

    private Optional<Long> number(Series series) {
        return database.first(
                "select number from series where device = ? and attribute = ?",
                row -> row.getLong(1),
                series.device(),
                series.attribute());
    }

    private long enter(Series series) {
        database.change("insert into series (device, attribute) values (?, ?)", series.device(), series.attribute());
        return number(series).orElseThrow();
    }

    /** Returns the newest readings in {@code [from, until)} (epoch milliseconds), up to the limit; oldest first. */
    List<Placed> between(Series series, long from, long until, int most) {
        NavigableSet<Placed> newest = new TreeSet<>(BY_TIME);
        Optional.ofNullable(open.get(series))
                .ifPresent(run -> keep(newest, Run.read(series, run.packed()), from, until, most));
        number(series).ifPresent(number -> {
            for (Span span : spans(number, from, until)) {
                if (newest.size() == most && span.latest() < millis(newest.first())) {
                    break;
                }
                database.first(
                                "select checksum, readings from runs where chapter = ? and series = ?",
                                row -> read(series, row),
                                span.chapter(),
                                number)
                        .ifPresent(run -> keep(newest, run, from, until, most));
            }
        });
        return List.copyOf(newest);
    }

    private List<Span> spans(long series, long from, long until) {
        return database.all("""
                select chapter, latest from spans where latest >= ?2 and earliest < ?3
                union all select chapter, latest from strays where series = ?1 and latest >= ?2 and earliest < ?3
                order by latest desc""", row -> new Span(row.getLong(1), row.getLong(2)), series, from, until);
    }

    private static List<Placed> read(Series series, ResultSet row) throws SQLException {
        byte[] packed = row.getBytes(2);
        if (Run.checksum(packed) != row.getInt(1)) {
            throw new IllegalArgumentException("a chunk of readings does not match its checksum");
        }
        return Run.read(series, packed);
    }

    private static void keep(NavigableSet<Placed> newest, List<Placed> run, long from, long until, int most) {
        for (Placed one : run) {
            if (millis(one) >= from && millis(one) < until && newest.add(one) && newest.size() > most) {
                newest.pollFirst();
            }
        }
    }

    private static long millis(Placed one) {
        return one.reading().at().toEpochMilli();
    }
}
