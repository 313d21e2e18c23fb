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
 * Which days are working days: Monday to Friday, less the days off that the State Council orders, plus the weekend days
 * it makes working days in turn (调休). One file per year; a year without a file has no working days at all, since a
 * guess would be a wrong deadline.
 */
public final class HolidayCalendar {

    private static final List<Integer> SHIPPED = List.of(2025, 2026, 2027, 2028);

    private final Map<Integer, CalendarYear> years;

    HolidayCalendar(Map<Integer, CalendarYear> years) {
        this.years = Map.copyOf(years);
    }

    /** The calendars of the People's Republic of China that ship with the product. */
    public static HolidayCalendar china() {
        Map<Integer, CalendarYear> years = new TreeMap<>();
        for (int year : SHIPPED) {
            years.put(year, shipped("/calendars/cn-" + year + ".csv"));
        }
        return new HolidayCalendar(years);
    }

    /**
     * This calendar with the years an office keeps itself, which take the place of the shipped ones.
     *
     * @param folder its files {@code *.csv}, in the form of the shipped ones
     * @param signed whether those whom the office trusts have signed a file as it stands
     * @throws BadCalendarException if a file is no calendar or is not signed, or two are of one year
     * @throws UncheckedIOException if the folder or a file cannot be read; names it
     */
    public HolidayCalendar with(Path folder, Predicate<CalendarFile> signed) {
        Map<Integer, CalendarYear> own = new TreeMap<>();
        for (Path file : files(folder)) {
            CalendarYear year = CalendarYear.parse(file.toString(), read(file));
            if (!signed.test(year.file())) {
                throw new BadCalendarException(
                        file.toString(), 1, "the file is not signed by two current officers, or was modified after signing");
            }
            if (own.put(year.year(), year) != null) {
                throw new BadCalendarException(
                        file.toString(), 1, "another file in this directory covers " + year.year() + " too; remove one of them");
            }
        }
        Map<Integer, CalendarYear> merged = new TreeMap<>(years);
        merged.putAll(own);
        return new HolidayCalendar(merged);
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(path -> path.toString().endsWith(".csv"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the calendar directory " + folder, e);
        }
    }

    static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the calendar " + file, e);
        }
    }

    /** Those that have a file. */
    public Set<Integer> years() {
        return years.keySet();
    }

    /** The last day that can be counted. */
    public LocalDate last() {
        return LocalDate.of(Collections.max(years.keySet()), 12, 31);
    }

    /** @throws NoCalendarException if the year has no file */
    public boolean isWorkingDay(LocalDate day) {
        return switch (year(day).exceptions().get(day)) {
            case HOLIDAY -> false;
            case WORKDAY -> true;
            case null -> isWeekday(day);
        };
    }

    /**
     * Whether a day is not what its weekday says: a day off from Monday to Friday, or a make-up day.
     *
     * @throws NoCalendarException if the year has no file
     */
    public boolean isUnusual(LocalDate day) {
        return isWorkingDay(day) != isWeekday(day);
    }

    private static boolean isWeekday(LocalDate day) {
        return day.getDayOfWeek() != DayOfWeek.SATURDAY && day.getDayOfWeek() != DayOfWeek.SUNDAY;
    }

    /**
     * The {@linkplain CalendarFile#hash hash} of the file that has this day.
     *
     * @throws NoCalendarException if the year has no file
     */
    public String hash(LocalDate day) {
        return year(day).file().hash();
    }

    /**
     * Whether the year of this day rests on the law alone, the notice of the State Council being still to come.
     *
     * @throws NoCalendarException if the year has no file
     */
    public boolean isProvisional(LocalDate day) {
        return year(day).provisional();
    }

    private CalendarYear year(LocalDate day) {
        CalendarYear year = years.get(day.getYear());
        if (year == null) {
            throw new NoCalendarException(day.getYear());
        }
        return year;
    }

    private static CalendarYear shipped(String resource) {
        try (InputStream in = HolidayCalendar.class.getResourceAsStream(resource)) {
            return CalendarYear.parse(resource, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
