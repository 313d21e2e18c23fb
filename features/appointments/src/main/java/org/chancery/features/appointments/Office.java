package org.chancery.features.appointments;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A place at which people book visits, as a pack declares it in the file {@code ID.office}. Times of day are in the
 * time zone of the business calendar.
 *
 * @param names by language tag, as are the addresses
 * @param department the group whose clerks serve the visitors
 * @param hours the opening hours of a working day
 * @param hoursByDay replaces {@code hours} on these days of the week; an empty list means closed
 * @param capacity how many visits fit into one slot
 * @param daysAhead the last day that can be booked, in calendar days from today
 * @param counterVisits whether people may book without a case
 */
public record Office(
        String id,
        Map<String, String> names,
        Map<String, String> addresses,
        String phone,
        String department,
        List<Hours> hours,
        Map<DayOfWeek, List<Hours>> hoursByDay,
        Duration slotLength,
        int capacity,
        int daysAhead,
        boolean counterVisits) {

    public static final String SUFFIX = ".office";

    /** A part of a day during which the office is open. */
    public record Hours(LocalTime from, LocalTime until) {}

    /** Returns the start of every slot that ends within the opening hours, in order, if the day is a working day. */
    public List<LocalTime> slotsOn(DayOfWeek day) {
        return hoursByDay.getOrDefault(day, hours).stream()
                .flatMap(open -> Stream.iterate(open.from(), start -> start.plus(slotLength))
                        .limit(Duration.between(open.from(), open.until()).dividedBy(slotLength)))
                .toList();
    }
}
