package org.chancery.engine.persistence;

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
public final class CaseNumberGenerator {

    private static final String ALPHABET = "23456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int RANDOM_LENGTH = 6;
    private static final int MAX_PREFIX_LENGTH = 20;
    private static final Pattern AFTER_SERVICE =
            Pattern.compile("(\\d{8})([" + ALPHABET + "]{" + RANDOM_LENGTH + "})([A-Z0-9]*)");

    private final SecureRandom random = new SecureRandom();
    private final Clock clock;
    private final String suffix;

    /**
     * @param clock in the office's time zone, which determines the date
     * @param suffix distinguishes this shard's numbers from those of other shards
     */
    public CaseNumberGenerator(Clock clock, String suffix) {
        this.suffix = suffix;
        this.clock = clock;
    }

    /** Returns the case numbers that a string without hyphens could represent; usually one or none. */
    public static List<String> restoreHyphens(String bare) {
        String text = bare.toUpperCase(Locale.ROOT);
        List<String> numbers = new ArrayList<>();
        Matcher parts = AFTER_SERVICE.matcher(text);
        for (int index = 0; index <= Math.min(text.length(), MAX_PREFIX_LENGTH); index++) {
            if (parts.region(index, text.length()).matches()) {
                String shard = parts.group(3).isEmpty() ? "" : "-" + parts.group(3);
                numbers.add(text.substring(0, index) + "-" + parts.group(1) + "-" + parts.group(2) + shard);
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
            StringBuilder randomPart = new StringBuilder();
            random.ints(RANDOM_LENGTH, 0, ALPHABET.length())
                    .forEach(index -> randomPart.append(ALPHABET.charAt(index)));
            number = prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + "-" + day + "-" + randomPart
                    + suffix;
        } while (taken.test(number));
        return number;
    }
}
