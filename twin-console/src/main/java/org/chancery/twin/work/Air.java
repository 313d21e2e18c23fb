package org.chancery.twin.work;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.twin.Mirror;
import org.chancery.twin.Terms;

/**
 * Computes a district's air quality from its stations' trusted readings. A daily index is the mean of the hourly means.
 */
record Air(Mirror mirror, Holds holds, Orders orders, Clock clock) {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int DAYS = 4;

    /**
     * Reads the daily indices: {@code aqi1} for the last 24 hours, {@code aqi2} for the day before, and so on. An
     * earlier day with fewer than {@code leastHours} of data is 0 and counts towards no tier (GB 3095-2012, table 4,
     * requires 20). For the latest day, the number of hours is returned too.
     */
    Map<String, Object> read(Step step) {
        Map<String, Object> told = new HashMap<>();
        told.put("place", Step.nameOf(step.subjectIn(mirror.now())));
        told.put("held", holds.isHeldByAnother("air", step));
        told.put("regime", step.text("regime").isEmpty() ? Posts.NORMAL : step.text("regime"));
        told.put("aqiNow", index(hours(step, Span.last(Duration.ofHours(1), clock))));
        Span day = Span.last(DAY, clock);
        Collection<Double> today = hours(step, day);
        told.put("hours", (long) today.size());
        told.put("aqi1", index(today));
        int least = Integer.parseInt(step.property("leastHours"));
        for (int number = 2; number <= DAYS; number++) {
            day = Span.before(day.from(), DAY);
            Collection<Double> hours = hours(step, day);
            told.put("aqi" + number, hours.size() < least ? 0L : index(hours));
        }
        return told;
    }

    /**
     * Measures the effect over the whole time that measures were active. The last day alone would be biased, since it
     * caused them to be lifted.
     */
    Map<String, Object> effect(Step step) {
        return orders.spanOf(step)
                .map(inForce -> {
                    Collection<Double> before = hours(step, Span.before(inForce.from(), step.duration("before")));
                    Collection<Double> after = hours(step, inForce);
                    return before.isEmpty() || after.isEmpty()
                            ? Map.<String, Object>of()
                            : Step.effect(Terms.AQI, index(before), index(after));
                })
                .orElse(Map.of());
    }

    private Collection<Double> hours(Step step, Span span) {
        return mirror.now().ofType(Terms.AIR_STATION).stream()
                .filter(station -> station.links(Terms.IN_DISTRICT).contains(step.subject()))
                .filter(station -> !mirror.isPersonal(station.id()))
                .flatMap(station -> span.trustedNumbers(mirror, station, Terms.AQI))
                .collect(Collectors.groupingBy(
                        reading -> Duration.between(span.from(), reading.at()).toHours(),
                        Collectors.averagingDouble(reading -> reading.number().orElseThrow())))
                .values();
    }

    private static long index(Collection<Double> hours) {
        return Math.round(hours.stream().mapToDouble(hour -> hour).average().orElse(0));
    }
}
