package org.chancery.rules;

import java.time.LocalDate;
import java.time.Year;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The holiday calendar for tests in all modules. It does not read the shipped calendar files, so installing a new year
 * changes no test result.
 *
 * <p>2025 and 2026 are official and follow the State Council's notices. Later years are provisional, and New Year's Day
 * is their only holiday.
 */
public final class TestCalendar {

    private static final int LAST_YEAR = 2028;

    private static final CalendarYear YEAR_2025 = year(
            2025,
            "official",
            List.of("01-01", "01-28..02-04", "04-04..04-06", "05-01..05-05", "05-31..06-02", "10-01..10-08"),
            List.of("01-26", "02-08", "04-27", "09-28", "10-11"));

    private static final CalendarYear YEAR_2026 = year(
            2026,
            "official",
            List.of(
                    "01-01..01-03",
                    "02-15..02-23",
                    "04-04..04-06",
                    "05-01..05-05",
                    "06-19..06-21",
                    "09-25..09-27",
                    "10-01..10-07"),
            List.of("01-04", "02-14", "02-28", "05-09", "09-20", "10-10"));

    private TestCalendar() {}

    /** Covers 2025 to 2028. For tests that set their own clock. */
    public static HolidayCalendar calendar() {
        return through(LAST_YEAR);
    }

    /** A legal clock on {@link #calendar()}, with the default time zone and closing time. */
    public static LegalClock legalClock() {
        return new LegalClock(calendar(), LegalClock.SHANGHAI, LegalClock.DEFAULT_CLOSING_TIME);
    }

    /** Like {@link #calendar()}, but always covers the next two years. For tests that must run on the system clock. */
    public static HolidayCalendar coveringToday() {
        return through(Math.max(LAST_YEAR, Year.now(LegalClock.SHANGHAI).getValue() + 2));
    }

    private static HolidayCalendar through(int lastYear) {
        Map<Integer, CalendarYear> years = new HashMap<>(Map.of(2025, YEAR_2025, 2026, YEAR_2026));
        for (int year = 2027; year <= lastYear; year++) {
            years.put(year, year(year, "provisional", List.of("01-01"), List.of()));
        }
        return new HolidayCalendar(years);
    }

    /** Days are written {@code MM-DD}, inclusive ranges {@code MM-DD..MM-DD}. */
    private static CalendarYear year(int year, String status, List<String> holidays, List<String> workdays) {
        StringBuilder csv = new StringBuilder("# year: " + year + "\n# status: " + status + "\nday,kind,note\n");
        holidays.forEach(range -> appendRows(csv, year, range, "holiday"));
        workdays.forEach(range -> appendRows(csv, year, range, "workday"));
        return CalendarYear.parse("test calendar " + year, csv.toString());
    }

    private static void appendRows(StringBuilder csv, int year, String range, String kind) {
        String[] ends = range.split("\\.\\.");
        LocalDate first = LocalDate.parse(year + "-" + ends[0]);
        LocalDate last = LocalDate.parse(year + "-" + ends[ends.length - 1]);
        first.datesUntil(last.plusDays(1)).forEach(day -> csv.append(day + "," + kind + ",test\n"));
    }
}
