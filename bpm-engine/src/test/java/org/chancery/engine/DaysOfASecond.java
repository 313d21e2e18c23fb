package org.chancery.engine;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** A calendar for nodes on the system clock: a limit of n days expires after n seconds, ignoring pauses. */
final class DaysOfASecond implements Counting {

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public LocalTime closing() {
        return LocalTime.NOON;
    }

    @Override
    public Instant end(Instant from, Limits.Days days, List<Deadlines.Pause> pauses) {
        return from.plusSeconds(days.count());
    }

    @Override
    public int left(Instant from, Limits.Days days, List<Deadlines.Pause> pauses, Instant now) {
        return 0;
    }

    @Override
    public Instant lastDays(Instant from, Instant end, int workingDays) {
        return from;
    }

    @Override
    public Excerpt calendar(Instant from, Instant end) {
        return new Excerpt(List.of(), List.of(), Map.of(), false);
    }

    @Override
    public SortedMap<Integer, Excerpt> years() {
        return Collections.emptySortedMap();
    }
}
