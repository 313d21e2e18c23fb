package org.chancery.engine.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.engine.spi.conformance.ModuleChecker;

/**
 * Recomputes published service times from the starts, deadlines and ends of the cases. All state is in the store: an entry
 * for each open case, and three numbers for each ended one.
 *
 * <p>The engine reads its clock shortly before a record gets its time. So a case that is within a minute of a limit may
 * count on either side of it, and each figure is checked against a lowest and a highest value. Times are milliseconds.
 */
record ServiceTimesChecker(ModuleChecker.Store store) implements ModuleChecker {

    private static final int MIN_GROUP = 5;
    private static final int CASES_PER_PAGE = 8;
    private static final long TOLERANCE = Duration.ofMinutes(1).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long PERIOD = Duration.ofDays(90).toMillis();
    private static final long MAX_AGE = Duration.ofDays(2).toMillis();
    private static final long NONE = Long.MIN_VALUE;
    private static final Set<String> FIGURES = Set.of("until", "cases", "onTime", "late", "medianHours");
    private static final Set<String> UNCOUNTED = Set.of("WITHDRAWN", "TERMINATED");

    /** The state of an open case is an array with these indexes. Overdue is the most by which it missed a deadline. */
    private static final int STARTED = 0;

    private static final int DUE = 1;
    private static final int OVERDUE = 2;
    private static final int COUNTS = 3;

    @Override
    public List<CheckerFinding> check(List<Event> events) {
        List<CheckerFinding> findings = new ArrayList<>();
        for (Event event : events) {
            if (event.type().equals("service-times-published")) {
                checkTotals(event)
                        .ifPresent(code -> findings.add(new CheckerFinding(
                                CheckerFinding.Kind.DEVIATION, "", event.leaf(), event.number(), "", code, Map.of())));
            } else if (!event.caseName().isEmpty()) {
                track(event);
            }
        }
        // last, because the final status may follow the end
        events.stream().filter(event -> event.type().equals(CASE_ENDED)).forEach(this::end);
        return findings;
    }

    private void track(Event event) {
        boolean starts = (event.type().equals("started") || event.type().equals("passed"))
                && event.text("instance").isEmpty()
                && event.text("scope").isEmpty();
        if (!starts
                && !Set.of("deadlines", "clock-started", "clock-stopped", "status")
                        .contains(event.type())) {
            return;
        }
        String key = "case " + event.caseName();
        long[] open = read(key);
        long now = millis(event.recorded());
        if (open.length == 0) {
            if (starts) {
                write(key, now, NONE, NONE, 0); // a process without a case never gets a status, and does not count
                store.put("service " + event.caseName(), event.text("element").getBytes(UTF_8));
            }
        } else if (!starts) {
            Map<?, ?> facts = event.members().get("facts") instanceof Map<?, ?> known ? known : Map.of();
            switch (event.type()) {
                case "deadlines" -> open[DUE] = Math.min(millis(facts.get("promised")), millis(facts.get("statutory")));
                case "status" -> open[COUNTS] = UNCOUNTED.contains(String.valueOf(facts.get("status"))) ? 0 : 1;
                case "clock-stopped" -> {
                    open[OVERDUE] = overdue(open, now);
                    open[DUE] = NONE;
                }
                default -> open[OVERDUE] = overdue(open, now); // a new clock does not undo a missed deadline
            }
            write(key, open);
        }
    }

    private static long overdue(long[] open, long now) {
        return open[DUE] == NONE ? open[OVERDUE] : Math.max(open[OVERDUE], now - open[DUE]);
    }

    private void end(Event event) {
        long[] open = read("case " + event.caseName());
        write("case " + event.caseName());
        if (open.length > 0 && open[COUNTS] == 1) {
            String service = new String(store.get("service " + event.caseName()).orElseThrow(), UTF_8);
            long now = millis(event.recorded());
            long pages = readNumber("pages " + service);
            long[] page = read(pages + " " + service);
            LongStream ended = LongStream.of(now, now - open[STARTED], overdue(open, now));
            write(
                    pages + " " + service,
                    LongStream.concat(LongStream.of(page), ended).toArray());
            if (page.length / 3 + 1 == CASES_PER_PAGE) {
                write("pages " + service, pages + 1);
            }
        }
    }

    /** Returns the code of a finding. */
    private Optional<String> checkTotals(Event event) {
        String service = event.text("service");
        Map<String, Long> claimed = event.wholeNumbers("figures");
        long now = millis(event.recorded());
        long until = claimed.getOrDefault("until", 0L);
        if (!claimed.keySet().equals(FIGURES)
                || !event.isPublished()
                || until > now + TOLERANCE
                || until < now - MAX_AGE) {
            return Optional.of("totals-false");
        }
        long previous = readNumber("until " + service);
        write("until " + service, Math.max(previous, until));
        Tally least = tally(service, previous, until, -TOLERANCE);
        Tally most = tally(service, previous, until, TOLERANCE);
        if (most.added < MIN_GROUP
                || Stream.of("cases", "onTime", "late").anyMatch(count -> claimed.get(count) % MIN_GROUP != 0)) {
            return Optional.of("totals-small-group");
        }
        long median = claimed.get("medianHours");
        // Every doubtful case moves the median by at most one place among all possible cases.
        long doubtful = most.cases - least.cases;
        boolean correct = isBetween(claimed.get("cases"), least.cases, most.cases)
                && isBetween(claimed.get("onTime"), least.onTime, most.onTime)
                && isBetween(claimed.get("late"), least.late, most.late)
                && median == roundUp(median)
                && median >= Tally.hoursAt(most.shortest, least.cases / 2)
                && median <= Tally.hoursAt(most.longest, least.cases / 2 + doubtful);
        return correct ? Optional.empty() : Optional.of("totals-false");
    }

    private static boolean isBetween(long rounded, long least, long most) {
        return rounded > least - MIN_GROUP && rounded <= most;
    }

    /** @param slack positive to count the doubtful cases, negative to leave them out */
    private Tally tally(String service, long previous, long until, long slack) {
        Tally tally = new Tally();
        boolean recent = true;
        for (long number = readNumber("pages " + service); number >= 0 && recent; number--) {
            long[] page = read(number + " " + service);
            recent = page.length == 0;
            for (int at = 0; at < page.length; at += 3) {
                long ended = page[at];
                recent |= ended >= until - PERIOD - MAX_AGE;
                if (ended >= until - PERIOD - slack && ended < until + slack) {
                    tally.add(ended >= previous - slack, page[at + 1], page[at + 2], slack);
                }
            }
        }
        return tally;
    }

    private static final class Tally {
        /** The number of cases by their duration in rounded hours, taken as short and as long as it can have been. */
        final TreeMap<Long, Long> shortest = new TreeMap<>();

        final TreeMap<Long, Long> longest = new TreeMap<>();

        long cases;
        long added;
        long onTime;
        long late;

        void add(boolean isNew, long duration, long overdue, long slack) {
            cases++;
            added += isNew ? 1 : 0;
            onTime += overdue != NONE && overdue <= slack ? 1 : 0;
            late += overdue != NONE && overdue > -slack ? 1 : 0;
            shortest.merge(roundUp(Math.ceilDiv(duration - TOLERANCE, HOUR)), 1L, Long::sum);
            longest.merge(roundUp(Math.ceilDiv(duration + TOLERANCE, HOUR)), 1L, Long::sum);
        }

        /** Returns the duration at a place in ascending order, from 0; the last one if there are fewer. */
        static long hoursAt(TreeMap<Long, Long> durations, long place) {
            long seen = 0;
            for (Map.Entry<Long, Long> group : durations.entrySet()) {
                seen += group.getValue();
                if (seen > place) {
                    return group.getKey();
                }
            }
            return durations.lastKey();
        }
    }

    private static long roundUp(long hours) {
        return hours <= 24 ? Math.max(1, hours) : Math.ceilDiv(hours, 24) * 24;
    }

    private static long millis(Object timestamp) {
        try {
            return Instant.parse(String.valueOf(timestamp)).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException malformed) {
            return NONE;
        }
    }

    private long[] read(String key) {
        ByteBuffer bytes = ByteBuffer.wrap(store.get(key).orElse(new byte[0]));
        return LongStream.generate(bytes::getLong)
                .limit(bytes.remaining() / Long.BYTES)
                .toArray();
    }

    private long readNumber(String key) {
        return LongStream.of(read(key)).findFirst().orElse(0);
    }

    private void write(String key, long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        store.put(key, bytes.array());
    }

    /** Does nothing, because every change is already in the store. */
    @Override
    public void save() {}
}
