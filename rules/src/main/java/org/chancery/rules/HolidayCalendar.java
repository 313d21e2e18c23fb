package org.chancery.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Defines the working days: Monday to Friday, minus the holidays set by the State Council, plus the weekend make-up
 * days (调休). There is one file per year. A year without a file cannot be counted, because a guess would produce wrong
 * deadlines.
 */
public final class HolidayCalendar {

    private static final List<Integer> BUNDLED_YEARS = List.of(2025, 2026, 2027, 2028);

    private final Map<Integer, CalendarYear> years;

    HolidayCalendar(Map<Integer, CalendarYear> years) {
        this.years = Map.copyOf(years);
    }

    /** Returns the bundled calendars of the People's Republic of China. */
    public static HolidayCalendar china() {
        Map<Integer, CalendarYear> years = new TreeMap<>();
        for (int year : BUNDLED_YEARS) {
            years.put(year, loadBundled("/calendars/cn-" + year + ".csv"));
        }
        return new HolidayCalendar(years);
    }

    /**
     * Returns a copy in which the office's own calendar files override the bundled years.
     *
     * @param directory contains {@code *.csv} files in the format of the bundled ones
     * @param signed tests whether trusted officers have signed a file's current content
     * @throws InvalidCalendarException if a file is malformed or unsigned, or two files cover the same year
     * @throws UncheckedIOException if the directory or a file cannot be read; the message contains the path
     */
    public HolidayCalendar withOverrides(Path directory, Predicate<CalendarFile> signed) {
        Map<Integer, CalendarYear> overrides = new TreeMap<>();
        for (Path file : listFiles(directory)) {
            CalendarYear year = CalendarYear.parse(file.toString(), read(file));
            if (!signed.test(year.file())) {
                throw new InvalidCalendarException(
                        file.toString(),
                        1,
                        "the file is not signed by two current officers, or was modified after signing");
            }
            if (overrides.put(year.year(), year) != null) {
                throw new InvalidCalendarException(
                        file.toString(),
                        1,
                        "another file in this directory covers " + year.year() + " too; remove one of them");
            }
        }
        Map<Integer, CalendarYear> merged = new TreeMap<>(years);
        merged.putAll(overrides);
        return new HolidayCalendar(merged);
    }

    private static List<Path> listFiles(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> path.toString().endsWith(".csv"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the calendar directory " + directory, e);
        }
    }

    static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the calendar " + file, e);
        }
    }

    /** Returns the years that have a calendar file. */
    public Set<Integer> years() {
        return years.keySet();
    }

    /** Returns the last day covered by the calendar. */
    public LocalDate lastDay() {
        return LocalDate.of(Collections.max(years.keySet()), 12, 31);
    }

    /** @throws NoCalendarException if the year has no file */
    public boolean isWorkingDay(LocalDate day) {
        return switch (requireYear(day).exceptions().get(day)) {
            case HOLIDAY -> false;
            case WORKDAY -> true;
            case null -> isWeekday(day);
        };
    }

    /**
     * Returns whether the day is a weekday holiday or a weekend make-up day.
     *
     * @throws NoCalendarException if the year has no file
     */
    public boolean isException(LocalDate day) {
        return isWorkingDay(day) != isWeekday(day);
    }

    private static boolean isWeekday(LocalDate day) {
        return day.getDayOfWeek() != DayOfWeek.SATURDAY && day.getDayOfWeek() != DayOfWeek.SUNDAY;
    }

    /**
     * Returns the {@linkplain CalendarFile#hash hash} of the file that covers the day.
     *
     * @throws NoCalendarException if the year has no file
     */
    public String hash(LocalDate day) {
        return requireYear(day).file().hash();
    }

    /**
     * Returns whether the day's year is based only on statute, pending the State Council's announcement.
     *
     * @throws NoCalendarException if the year has no file
     */
    public boolean isProvisional(LocalDate day) {
        return requireYear(day).provisional();
    }

    private CalendarYear requireYear(LocalDate day) {
        CalendarYear year = years.get(day.getYear());
        if (year == null) {
            throw new NoCalendarException(day.getYear());
        }
        return year;
    }

    private static CalendarYear loadBundled(String resource) {
        try (InputStream in = HolidayCalendar.class.getResourceAsStream(resource)) {
            return CalendarYear.parse(resource, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
