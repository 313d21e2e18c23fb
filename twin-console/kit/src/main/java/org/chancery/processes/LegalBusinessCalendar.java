package org.chancery.processes;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.LegalClock;
import org.chancery.rules.NoCalendarException;
import org.chancery.rules.PauseInterval;
import org.chancery.rules.TimeLimit;

/** Adapts the legal clock to the engine's calendar interface, so the engine does not depend on the rules. */
public record LegalBusinessCalendar(LegalClock clock) implements BusinessCalendar {

    @Override
    public ZoneId zone() {
        return clock.zone();
    }

    @Override
    public LocalTime closingTime() {
        return clock.closingTime();
    }

    @Override
    public Instant deadline(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses) {
        return requireCalendar(
                () -> clock.deadline(from, toLimit(days), toPauses(pauses)).at());
    }

    @Override
    public int remainingDays(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses, Instant now) {
        return requireCalendar(() -> clock.remainingDays(from, toLimit(days), toPauses(pauses), now));
    }

    @Override
    public Instant startOfLastDays(Instant from, Instant end, int workingDays) {
        return requireCalendar(() -> clock.startOfLastDays(from, end, workingDays));
    }

    @Override
    public Excerpt excerpt(Instant from, Instant end) {
        return excerpt(
                clock.toLocalDate(from).plusDays(1), clock.toLocalDate(end).plusDays(1));
    }

    @Override
    public SortedMap<Integer, Excerpt> years() {
        SortedMap<Integer, Excerpt> years = new TreeMap<>();
        for (int year : clock.calendar().years()) {
            years.put(year, excerpt(LocalDate.ofYearDay(year, 1), LocalDate.ofYearDay(year + 1, 1)));
        }
        return years;
    }

    private Excerpt excerpt(LocalDate first, LocalDate after) {
        HolidayCalendar calendar = clock.calendar();
        List<LocalDate> days = first.datesUntil(after).toList();
        return requireCalendar(() -> {
            Map<Integer, String> years = new TreeMap<>();
            days.forEach(day -> years.put(day.getYear(), calendar.hash(day)));
            List<LocalDate> unusual =
                    days.stream().filter(calendar::isException).toList();
            return new Excerpt(
                    unusual.stream().filter(day -> !calendar.isWorkingDay(day)).toList(),
                    unusual.stream().filter(calendar::isWorkingDay).toList(),
                    years,
                    days.stream().anyMatch(calendar::isProvisional));
        });
    }

    private static TimeLimit toLimit(SlaPolicy.Days days) {
        return new TimeLimit(
                days.count(),
                switch (days.kind()) {
                    case WORKING -> TimeLimit.Kind.WORKING;
                    case CALENDAR -> TimeLimit.Kind.CALENDAR;
                    case ROLLED -> TimeLimit.Kind.ROLLED;
                });
    }

    private static List<PauseInterval> toPauses(List<SlaService.Pause> pauses) {
        return pauses.stream()
                .map(pause -> new PauseInterval(pause.from(), pause.until()))
                .toList();
    }

    private static <T> T requireCalendar(Supplier<T> count) {
        try {
            return count.get();
        } catch (NoCalendarException e) {
            throw new EngineException.NotPermitted("clock.no-calendar", Map.of("year", String.valueOf(e.year())));
        }
    }
}
