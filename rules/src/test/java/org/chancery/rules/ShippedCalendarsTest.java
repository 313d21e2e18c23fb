package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the calendar files that ship with the product. These checks must still pass when a year is added or becomes
 * official. All other tests use {@link TestCalendar}.
 */
class ShippedCalendarsTest {

    private final HolidayCalendar shipped = HolidayCalendar.china();

    @Test
    void everyFileIsLoadedAndNoYearIsMissing() throws IOException {
        List<Integer> years =
                IntStream.rangeClosed(2025, shipped.lastDay().getYear()).boxed().toList();
        assertThat(shipped.years()).containsExactlyInAnyOrderElementsOf(years);
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/calendars"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            years.stream().map(year -> "cn-" + year + ".csv").toList());
        }
    }

    @Test
    void fixedPublicHolidaysAreDaysOffInEveryYear() {
        for (int year : shipped.years()) {
            assertThat(workingDays(shipped, year))
                    .doesNotContain(LocalDate.of(year, 1, 1), LocalDate.of(year, 5, 1), LocalDate.of(year, 10, 1));
        }
    }

    /** This also makes the test vectors of {@link LegalClockTest} valid for the shipped data. */
    @ParameterizedTest
    @ValueSource(ints = {2025, 2026})
    void officialYearsMatchTheStateCouncilNotices(int year) {
        assertThat(shipped.isProvisional(LocalDate.of(year, 1, 1))).isFalse();
        assertThat(workingDays(shipped, year)).hasSize(248).isEqualTo(workingDays(TestCalendar.calendar(), year));
    }

    /** Every make-up working day in the State Council's notices falls on a weekend. */
    @Test
    void makeUpDaysAreWeekendDays() {
        for (String day : new String[] {
            "2026-01-04",
            "2026-02-14",
            "2026-02-28",
            "2026-05-09",
            "2026-09-20",
            "2026-10-10",
            "2025-01-26",
            "2025-02-08",
            "2025-04-27",
            "2025-09-28",
            "2025-10-11"
        }) {
            assertThat(LocalDate.parse(day).getDayOfWeek().getValue()).isGreaterThan(5);
            assertThat(shipped.isWorkingDay(LocalDate.parse(day))).isTrue();
        }
    }

    @Test
    void defaultLegalClockUsesShanghaiTimeAndTheShippedCalendar() {
        LegalClock clock = LegalClock.china();
        assertThat(clock.calendar().years()).isEqualTo(shipped.years());
        assertThat(clock.workingDays(Instant.parse("2026-09-30T01:00:00Z"), 1).at())
                .isEqualTo(Instant.parse("2026-10-08T10:00:00Z"));
    }

    private static List<LocalDate> workingDays(HolidayCalendar calendar, int year) {
        return LocalDate.of(year, 1, 1)
                .datesUntil(LocalDate.of(year + 1, 1, 1))
                .filter(calendar::isWorkingDay)
                .toList();
    }
}
