package org.chancery.engine;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;

/** A calendar for nodes on the system clock: a limit of n days expires after n seconds, ignoring pauses. */
final class SecondsAsDaysCalendar implements BusinessCalendar {

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public LocalTime closingTime() {
        return LocalTime.NOON;
    }

    @Override
    public Instant deadline(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses) {
        return from.plusSeconds(days.count());
    }

    @Override
    public int remainingDays(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses, Instant now) {
        return 0;
    }

    @Override
    public Instant startOfLastDays(Instant from, Instant end, int workingDays) {
        return from;
    }

    @Override
    public Excerpt excerpt(Instant from, Instant end) {
        return new Excerpt(List.of(), List.of(), Map.of(), false);
    }

    @Override
    public SortedMap<Integer, Excerpt> years() {
        return Collections.emptySortedMap();
    }
}
