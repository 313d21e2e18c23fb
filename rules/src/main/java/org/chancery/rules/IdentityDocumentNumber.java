package org.chancery.rules;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the number of any document that identifies a person. Each document has one canonical form, and no text is in
 * the form of two documents.
 *
 * <ul>
 *   <li>18 characters: a {@link CitizenId}.
 *   <li>{@code CAN110081080310}: a foreigner's permanent residence card of 2017.
 *   <li>{@code H12345678}, {@code M12345678}, {@code HA1234567}, {@code MA1234567}: a mainland travel permit for
 *       residents of Hong Kong or Macao.
 *   <li>{@code TW12345678}: a mainland travel permit for residents of Taiwan. Its eight digits alone could be a part of a
 *       citizen number.
 *   <li>{@code USA-123456789}: a passport, after the code of the issuing state (ICAO Doc 9303, part 3).
 * </ul>
 */
public final class IdentityDocumentNumber {

    /** The reason that a text which starts with a letter is not a document's number. */
    public enum ValidationError {
        /** Not in the form of any document. */
        DOCUMENT,
        /** No state has this code. */
        COUNTRY
    }

    private static final Pattern PASSPORT = Pattern.compile("([A-Z]{3}|D)[ :/-]+((?:[A-Z0-9] ?){5,9})");
    private static final Pattern RESIDENCE_CARD = Pattern.compile("[A-Z]{3}\\d{12}");
    private static final Pattern TRAVEL_PERMIT = Pattern.compile("[HM][A\\d]\\d{7}|TW\\d{8}");

    /** The number of issues, which older permits print after the holder's permanent number. */
    private static final Pattern ISSUE_COUNT = Pattern.compile("(?<=^(?:H|M|TW)\\d{8})\\d\\d$");

    private static final int[] WEIGHTS = {7, 3, 1};
    private static final Set<String> STATES = states();

    private IdentityDocumentNumber() {}

    /** Chinese citizens use their identity card or permit, so that they have one number. Kosovo's code is ICAO's own. */
    private static Set<String> states() {
        Set<String> codes = new HashSet<>(Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA3));
        codes.removeAll(Set.of("CHN", "HKG", "MAC", "TWN"));
        codes.add("RKS");
        return Set.copyOf(codes);
    }

    /** Returns the canonical form of a number in ASCII, in any case and with any spaces. It may still be invalid. */
    public static String normalize(String text) {
        String upper = text.strip().toUpperCase(Locale.ROOT);
        Matcher passport = PASSPORT.matcher(upper);
        if (passport.matches()) {
            String state = passport.group(1).equals("D") ? "DEU" : passport.group(1); // as German passports print it
            return state + "-" + passport.group(2).replace(" ", "");
        }
        return ISSUE_COUNT.matcher(upper.replaceAll("[ -]", "")).replaceFirst("");
    }

    /**
     * Validates a number in its canonical form. A text that does not start with a letter must be a {@link CitizenId}.
     *
     * @return a {@link ValidationError} or a {@link CitizenId.ValidationError}; empty if the number is valid
     */
    public static Optional<? extends Enum<?>> validate(String number, LocalDate today) {
        if (!number.matches("(?s)[A-Z].*")) {
            return CitizenId.validate(number, today);
        }
        if (RESIDENCE_CARD.matcher(number).matches()) {
            return hasCheckDigit(number) ? Optional.empty() : Optional.of(CitizenId.ValidationError.CHECK_CHARACTER);
        }
        if (number.matches("[A-Z]{3}-[A-Z0-9]{5,9}")) {
            return STATES.contains(number.substring(0, 3)) ? Optional.empty() : Optional.of(ValidationError.COUNTRY);
        }
        return TRAVEL_PERMIT.matcher(number).matches() ? Optional.empty() : Optional.of(ValidationError.DOCUMENT);
    }

    /** Returns whether a number is valid once it is normalised, whatever its date of birth. */
    public static boolean isValid(String text) {
        return validate(normalize(text), LocalDate.MAX).isEmpty();
    }

    /** ICAO Doc 9303, part 3, 4.9. */
    private static boolean hasCheckDigit(String number) {
        int last = number.length() - 1;
        int sum = 0;
        for (int i = 0; i < last; i++) {
            sum += Character.digit(number.charAt(i), Character.MAX_RADIX) * WEIGHTS[i % WEIGHTS.length];
        }
        return sum % 10 == number.charAt(last) - '0';
    }
}
