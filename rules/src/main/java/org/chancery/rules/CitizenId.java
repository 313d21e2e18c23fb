package org.chancery.rules;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Period;
import java.util.Optional;
import java.util.Set;

/**
 * A citizen identity number (公民身份号码, GB 11643): a six-digit division code, an eight-digit birth date, a three-digit
 * sequence number and a check character. Residence permits for Hong Kong, Macao and Taiwan have such a number. So has a
 * foreigner's permanent residence card of 2023, which starts with 9, a province and a nationality instead. It is personal data, so {@code toString()} reveals no part of it.
 */
public final class CitizenId {

    private static final int LENGTH = 18;
    private static final int[] WEIGHTS = {7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2};
    private static final String CHECK_CHARACTERS = "10X98765432";

    /** Province codes from GB/T 2260, plus 81–83 for Hong Kong, Macao and Taiwan residence permits. */
    private static final Set<String> PROVINCES = Set.of(
            "11", "12", "13", "14", "15", "21", "22", "23", "31", "32", "33", "34", "35", "36", "37", "41", "42", "43",
            "44", "45", "46", "50", "51", "52", "53", "54", "61", "62", "63", "64", "65", "71", "81", "82", "83");

    /** The reason a string is not a valid citizen number. The first that applies is reported. */
    public enum ValidationError {
        /** Not 18 characters. */
        LENGTH,
        /** Not 17 digits followed by a digit or X. */
        CHARACTER,
        /** The first two digits, after any 9, are not a province code. */
        REGION,
        /** Digits 7–14 are not a valid date. */
        DATE,
        /** The birth date is after the validation date. */
        FUTURE_BIRTH,
        /** The check character does not match. */
        CHECK_CHARACTER
    }

    private final LocalDate birthDate;

    private CitizenId(LocalDate birthDate) {
        this.birthDate = birthDate;
    }

    /**
     * Parses a citizen number.
     *
     * @param today the validation date, in the office's time zone
     * @throws IllegalArgumentException if the number is invalid; the message contains the error but never the number
     */
    public static CitizenId parse(String text, LocalDate today) {
        validate(text, today).ifPresent(error -> {
            throw new IllegalArgumentException("not a citizen identity number: " + error);
        });
        return new CitizenId(parseBirthDate(text).orElseThrow());
    }

    /** Returns the first validation error, or empty if the number is valid. A lower-case x is rejected. */
    public static Optional<ValidationError> validate(String text, LocalDate today) {
        if (text.length() != LENGTH) {
            return Optional.of(ValidationError.LENGTH);
        }
        if (!hasNumericBody(text) || CHECK_CHARACTERS.indexOf(text.charAt(LENGTH - 1)) < 0) {
            return Optional.of(ValidationError.CHARACTER);
        }
        int province = text.startsWith("9") ? 1 : 0;
        if (!PROVINCES.contains(text.substring(province, province + 2))) {
            return Optional.of(ValidationError.REGION);
        }
        Optional<LocalDate> birthDate = parseBirthDate(text);
        if (birthDate.isEmpty()) {
            return Optional.of(ValidationError.DATE);
        }
        if (birthDate.get().isAfter(today)) {
            return Optional.of(ValidationError.FUTURE_BIRTH);
        }
        return text.charAt(LENGTH - 1) == checkCharacter(text)
                ? Optional.empty()
                : Optional.of(ValidationError.CHECK_CHARACTER);
    }

    public static boolean isValid(String text, LocalDate today) {
        return validate(text, today).isEmpty();
    }

    /** Returns the age in whole years on the given day. */
    public int ageOn(LocalDate day) {
        return Period.between(birthDate, day).getYears();
    }

    /** Returns whether the person is at least 18 on the given day (民法典 Art 17). */
    public boolean isAdultOn(LocalDate day) {
        return ageOn(day) >= 18;
    }

    /** GB 11643 §5.2: ISO 7064 MOD 11-2 over the first 17 digits. */
    static char checkCharacter(String text) {
        int sum = 0;
        for (int i = 0; i < WEIGHTS.length; i++) {
            sum += (text.charAt(i) - '0') * WEIGHTS[i];
        }
        return CHECK_CHARACTERS.charAt(sum % 11);
    }

    private static boolean hasNumericBody(String text) {
        return text.chars().limit(LENGTH - 1L).allMatch(c -> c >= '0' && c <= '9');
    }

    private static Optional<LocalDate> parseBirthDate(String text) {
        try {
            return Optional.of(LocalDate.of(
                    Integer.parseInt(text, 6, 10, 10),
                    Integer.parseInt(text, 10, 12, 10),
                    Integer.parseInt(text, 12, 14, 10)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "CitizenId[withheld]";
    }
}
