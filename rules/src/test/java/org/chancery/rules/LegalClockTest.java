package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.chancery.rules.LegalClock.Rollover;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegalClockTest {

    private final LegalClock clock = TestCalendar.legalClock();

    private static Instant shanghai(String local) {
        return LocalDateTime.parse(local).atZone(LegalClock.SHANGHAI).toInstant();
    }

    @ParameterizedTest(name = "{0} + {1} working days = {2}: {3}")
    @CsvSource({
        "2026-11-23T09:00, 1, 2026-11-24, registration promised",
        "2026-11-23T09:00, 3, 2026-11-26, registration statutory",
        "2026-11-23T09:00, 20, 2026-12-21, disclosure",
        "2026-11-23T23:59, 1, 2026-11-24, late on the day is still that day",
        "2026-11-27T09:00, 1, 2026-11-30, a weekend is not counted",
        "2026-11-28T09:00, 1, 2026-11-30, filed on a Saturday",
        "2026-09-30T09:00, 1, 2026-10-08, National Day",
        "2026-10-09T09:00, 1, 2026-10-10, a Saturday made a working day",
        "2026-09-18T09:00, 1, 2026-09-20, a Sunday made a working day",
        "2026-02-13T09:00, 3, 2026-02-25, Spring Festival with a working Saturday before it",
        "2026-01-01T09:00, 1, 2026-01-04, New Year with a working Sunday after it",
        "2025-12-31T09:00, 1, 2026-01-04, across the years",
        "2025-09-30T09:00, 2, 2025-10-10, National Day and Mid-Autumn 2025",
        "2025-01-25T09:00, 1, 2025-01-26, a Sunday made a working day in 2025"
    })
    void countsWorkingDays(String from, int days, LocalDate due, String why) {
        assertThat(clock.workingDays(shanghai(from), days).day()).as(why).isEqualTo(due);
    }

    @Test
    void periodEndsWhenTheOfficeCloses() {
        LegalDeadline due = clock.workingDays(shanghai("2026-11-23T09:00"), 1);
        assertThat(due.at()).isEqualTo(Instant.parse("2026-11-24T10:00:00Z"));
        assertThat(due.provisional()).isFalse();
        LegalClock urumqi = new LegalClock(TestCalendar.calendar(), ZoneId.of("Asia/Urumqi"), LocalTime.of(17, 30));
        assertThat(urumqi.workingDays(shanghai("2026-11-23T09:00"), 1).at())
                .isEqualTo(Instant.parse("2026-11-24T11:30:00Z"));
    }

    @Test
    void zoneDecidesWhichDayItIs() {
        Instant lateSundayInUtc = Instant.parse("2026-11-22T16:30:00Z");
        assertThat(clock.workingDays(lateSundayInUtc, 1).day()).isEqualTo(LocalDate.of(2026, 11, 24));
        LegalClock utc = new LegalClock(TestCalendar.calendar(), ZoneId.of("UTC"), LegalClock.DEFAULT_CLOSING_TIME);
        assertThat(utc.workingDays(lateSundayInUtc, 1).day()).isEqualTo(LocalDate.of(2026, 11, 23));
    }

    /** Test vectors from the provident fund service. */
    @ParameterizedTest
    @CsvSource({
        "2026-11-27T09:00, 3, NEXT_WORKING_DAY, 2026-11-30",
        "2026-11-27T09:00, 3, NONE, 2026-11-30",
        "2026-11-27T09:00, 15, NONE, 2026-12-12",
        "2026-11-27T09:00, 15, NEXT_WORKING_DAY, 2026-12-14",
        "2026-09-28T09:00, 3, NEXT_WORKING_DAY, 2026-10-08",
        "2026-10-07T09:00, 3, NEXT_WORKING_DAY, 2026-10-10"
    })
    void countsCalendarDays(String from, int days, Rollover roll, LocalDate due) {
        assertThat(clock.calendarDays(shanghai(from), days, roll).day()).isEqualTo(due);
    }

    /** The period starts on Wednesday, 25 November 2026. Without a pause, its third calendar day is a Saturday. */
    @ParameterizedTest(name = "{0} {1} days, paused from {2} until {3} = {4}: {5}")
    @CsvSource({
        "3, WORKING, 2026-11-26T09:00, 2026-11-27T09:00, 2026-12-01, a paused working day is not counted",
        "3, WORKING, 2026-11-28T09:00, 2026-11-30T09:00, 2026-11-30, a paused weekend adds nothing",
        "3, WORKING, 2026-11-26T09:00, 2026-11-26T17:59, 2026-11-30, resumed before closing time",
        "3, WORKING, 2026-11-26T09:00, 2026-11-26T18:00, 2026-12-01, resumed at closing time",
        "3, WORKING, 2026-11-30T18:00, 2026-12-01T09:00, 2026-12-01, paused at the deadline",
        "3, WORKING, 2026-11-30T18:01, 2026-12-03T09:00, 2026-11-30, paused after the deadline",
        "3, CALENDAR, 2026-11-26T09:00, 2026-11-27T09:00, 2026-11-29, a paused day is not counted",
        "3, CALENDAR, 2026-11-28T09:00, 2026-11-30T09:00, 2026-11-30, a paused weekend is not counted",
        "3, CALENDAR, 2026-11-29T09:00, 2026-12-02T09:00, 2026-11-28, paused after the deadline",
        "2, ROLLED, 2026-11-26T09:00, 2026-11-27T09:00, 2026-11-30, the pause moves the last day to a day off",
        "3, ROLLED, 2026-11-29T09:00, 2026-11-30T09:00, 2026-11-30, resumed on the day it rolls to",
        "3, ROLLED, 2026-11-30T09:00, 2026-12-02T09:00, 2026-12-02, it rolls past paused working days",
        "3, ROLLED, 2026-11-30T09:00, 2026-12-05T09:00, 2026-12-07, it rolls past a pause and the next weekend",
        "3, ROLLED, 2026-11-30T18:01, 2026-12-03T09:00, 2026-11-30, paused after the deadline"
    })
    void periodNeitherCountsNorEndsOnAPausedDay(
            int days, TimeLimit.Kind kind, String pausedFrom, String pausedUntil, LocalDate due, String why) {
        List<PauseInterval> pauses = List.of(new PauseInterval(shanghai(pausedFrom), shanghai(pausedUntil)));
        LegalDeadline deadline = clock.deadline(shanghai("2026-11-25T09:00"), new TimeLimit(days, kind), pauses);
        assertThat(deadline.day()).as(why).isEqualTo(due);
    }

    @Test
    void failsClosedBeyondTheCalendars() {
        assertThatThrownBy(() -> clock.workingDays(shanghai("2028-12-31T09:00"), 1))
                .isInstanceOf(NoCalendarException.class)
                .hasMessage("no calendar for 2029");
        assertThatThrownBy(() -> clock.workingDays(shanghai("2024-12-30T09:00"), 1))
                .hasMessage("no calendar for 2024");
        assertThatThrownBy(() -> clock.calendarDays(shanghai("2028-12-30T09:00"), 15, Rollover.NONE))
                .hasMessage("no calendar for 2029");
        assertThatThrownBy(() -> clock.workingDays(shanghai("2026-11-23T09:00"), 0))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void reportsUseOfAProvisionalCalendar() {
        assertThat(clock.workingDays(shanghai("2026-12-31T09:00"), 1))
                .isEqualTo(new LegalDeadline(LocalDate.of(2027, 1, 4), Instant.parse("2027-01-04T10:00:00Z"), true));
        assertThat(clock.calendarDays(shanghai("2026-12-30T09:00"), 1, Rollover.NONE)
                        .provisional())
                .isFalse();
    }
}
