package org.chancery.features.appointments.engine;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.features.appointments.Office;
import org.chancery.features.appointments.engine.VisitRepository.Booking;

/** Derives an office's free slots from its hours, the business calendar and its visits. Slots are not stored. */
record SlotFinder(VisitRepository visits, Office office, EngineConfig config, Instant now) {

    List<Instant> findAll() {
        return today().datesUntil(lastDay().plusDays(1))
                .flatMap(day -> findOn(day, ""))
                .toList();
    }

    /** @param moving the id of a visit that gives up its place for this one, or empty */
    void requireFree(Instant start, String moving) {
        boolean inRange = start.isAfter(now) && start.isBefore(startOf(lastDay().plusDays(1)));
        if (!inRange
                || findOn(LocalDate.ofInstant(start, config.zone()), moving).noneMatch(start::equals)) {
            throw new NotPermitted("visit.slot-taken", Map.of());
        }
    }

    private Stream<Instant> findOn(LocalDate day, String moving) {
        if (!isWorkingDay(day)) {
            return Stream.empty();
        }
        List<Booking> others = visits.findOnDay(office.id(), day, config.zone()).stream()
                .filter(visit -> !visit.id().equals(moving))
                .toList();
        return office.slotsOn(day.getDayOfWeek()).stream()
                .map(time -> day.atTime(time).atZone(config.zone()).toInstant())
                .filter(start -> start.isAfter(now) && countOverlapping(others, start) < office.capacity());
    }

    /** Visits keep their times when a release changes the slots, so one may overlap several. */
    private long countOverlapping(List<Booking> others, Instant start) {
        Instant end = start.plus(office.slotLength());
        return others.stream()
                .filter(visit -> visit.start().isBefore(end) && visit.end().isAfter(start))
                .count();
    }

    /** Without any calendar, Monday to Friday are working days. A year that the calendar lacks has none. */
    private boolean isWorkingDay(LocalDate day) {
        boolean weekday = day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0;
        try {
            return config.businessCalendar()
                    .map(calendar -> calendar.excerpt(startOf(day.minusDays(1)), startOf(day)))
                    .map(days -> weekday
                            ? !days.holidays().contains(day)
                            : days.makeUpDays().contains(day))
                    .orElse(weekday);
        } catch (NotPermitted noCalendar) {
            return false;
        }
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now, config.zone());
    }

    private LocalDate lastDay() {
        return today().plusDays(office.daysAhead());
    }

    private Instant startOf(LocalDate day) {
        return day.atStartOfDay(config.zone()).toInstant();
    }
}
