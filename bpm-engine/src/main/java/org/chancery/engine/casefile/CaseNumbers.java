package org.chancery.engine.casefile;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates case numbers from the service, the date and six random characters, e.g. {@code EST-20261123-7F3K2Q}. People
 * read and copy them by hand, so letters that look like digits are excluded. Randomness prevents third parties from
 * counting or guessing cases (30^6 numbers per day and service).
 */
public final class CaseNumbers {

    private static final String LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int DRAWN = 6;
    private static final int LONGEST_SERVICE = 20;
    private static final Pattern AFTER_SERVICE =
            Pattern.compile("(\\d{8})([" + LETTERS + "]{" + DRAWN + "})([A-Z0-9]*)");

    private final SecureRandom chance = new SecureRandom();
    private final Clock clock;
    private final String suffix;

    /**
     * @param clock in the office's time zone, which determines the date
     * @param suffix distinguishes this shard's numbers from those of other shards
     */
    public CaseNumbers(Clock clock, String suffix) {
        this.suffix = suffix;
        this.clock = clock;
    }

    /** Returns the case numbers that a string without hyphens could represent; usually one or none. */
    public static List<String> readings(String bare) {
        String text = bare.toUpperCase(Locale.ROOT);
        List<String> numbers = new ArrayList<>();
        Matcher parts = AFTER_SERVICE.matcher(text);
        for (int at = 0; at <= Math.min(text.length(), LONGEST_SERVICE); at++) {
            if (parts.region(at, text.length()).matches()) {
                String shard = parts.group(3).isEmpty() ? "" : "-" + parts.group(3);
                numbers.add(text.substring(0, at) + "-" + parts.group(1) + "-" + parts.group(2) + shard);
            }
        }
        return numbers;
    }

    /** @param taken tests whether a number is already in use */
    public String next(String service, Predicate<String> taken) {
        String prefix = service.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
        String day = LocalDate.now(clock).format(DateTimeFormatter.BASIC_ISO_DATE);
        String number;
        do {
            StringBuilder drawn = new StringBuilder();
            chance.ints(DRAWN, 0, LETTERS.length()).forEach(at -> drawn.append(LETTERS.charAt(at)));
            number = prefix.substring(0, Math.min(prefix.length(), LONGEST_SERVICE)) + "-" + day + "-" + drawn + suffix;
        } while (taken.test(number));
        return number;
    }
}
