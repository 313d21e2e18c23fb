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
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.LegalClock;
import org.chancery.rules.Limit;
import org.chancery.rules.NoCalendarException;
import org.chancery.rules.Pause;

/** Adapts the legal clock to the engine's calendar interface, so the engine does not depend on the rules. */
public record LegalCounting(LegalClock clock) implements Counting {

    @Override
    public ZoneId zone() {
        return clock.zone();
    }

    @Override
    public LocalTime closing() {
        return clock.closing();
    }

    @Override
    public Instant end(Instant from, Limits.Days days, List<Deadlines.Pause> pauses) {
        return counted(() -> clock.end(from, limit(days), pauses(pauses)).at());
    }

    @Override
    public int left(Instant from, Limits.Days days, List<Deadlines.Pause> pauses, Instant now) {
        return counted(() -> clock.left(from, limit(days), pauses(pauses), now));
    }

    @Override
    public Instant lastDays(Instant from, Instant end, int workingDays) {
        return counted(() -> clock.lastDays(from, end, workingDays));
    }

    @Override
    public Excerpt calendar(Instant from, Instant end) {
        return excerpt(clock.day(from).plusDays(1), clock.day(end).plusDays(1));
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
        return counted(() -> {
            Map<Integer, String> years = new TreeMap<>();
            days.forEach(day -> years.put(day.getYear(), calendar.hash(day)));
            List<LocalDate> unusual = days.stream().filter(calendar::isUnusual).toList();
            return new Excerpt(
                    unusual.stream().filter(day -> !calendar.isWorkingDay(day)).toList(),
                    unusual.stream().filter(calendar::isWorkingDay).toList(),
                    years,
                    days.stream().anyMatch(calendar::isProvisional));
        });
    }

    private static Limit limit(Limits.Days days) {
        return new Limit(
                days.count(),
                switch (days.kind()) {
                    case WORKING -> Limit.Kind.WORKING;
                    case CALENDAR -> Limit.Kind.CALENDAR;
                    case ROLLED -> Limit.Kind.ROLLED;
                });
    }

    private static List<Pause> pauses(List<Deadlines.Pause> pauses) {
        return pauses.stream()
                .map(pause -> new Pause(pause.from(), pause.until()))
                .toList();
    }

    private static <T> T counted(Supplier<T> count) {
        try {
            return count.get();
        } catch (NoCalendarException e) {
            throw new EngineException.NotPermitted("clock.no-calendar", Map.of("year", String.valueOf(e.year())));
        }
    }
}
