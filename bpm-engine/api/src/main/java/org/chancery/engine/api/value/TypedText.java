package org.chancery.engine.api.value;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Normalises numbers, keys, codes and search texts as people type or paste them. Never apply it to a name that is stored.
 * {@code console/digits.js} repeats {@link #toNumber} and {@link #resolve} in the browser. Thread-safe.
 *
 * @see SpreadsheetText
 */
public final class TypedText {

    /** A shorter text with separators, such as {@code 1 50}, is more likely a mistake than a number in groups. */
    private static final int MIN_GROUPED_LENGTH = 8;

    private static final int FULL_WIDTH_OFFSET = '！' - '!';
    private static final Pattern FULL_WIDTH = Pattern.compile("[！-～]");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s]+");
    private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");
    private static final Pattern SEPARATORS = Pattern.compile("[\\p{Z}\\p{Pd}\\p{Cc}\\p{Cf}]");
    private static final Pattern PADDING =
            Pattern.compile("^[\\p{Z}\\p{Cf}\\s]+|(?<![\\p{Z}\\p{Cf}\\s])[\\p{Z}\\p{Cf}\\s]++$");
    private static final Pattern THOUSANDS = Pattern.compile("-?[1-9]\\d{0,2}((,\\d{3})++|( \\d{3})++)(\\.\\d+)?");
    private static final Pattern GROUPS = Pattern.compile("\\+?\\p{Alnum}++([ -]\\p{Alnum}++)++");
    private static final Pattern MAINLAND_MOBILE = Pattern.compile("(?:\\+86|0086)?(1[3-9]\\d{9})");
    private static final Pattern INTERNATIONAL = Pattern.compile("(?:\\+|00)(?!86)([1-9]\\d{7,14})");

    private TypedText() {}

    /** Removes spaces of any kind and invisible characters from both ends. */
    public static String trim(String text) {
        return PADDING.matcher(text).replaceAll("");
    }

    /** Trims, removes invisible characters, and converts full-width characters, dashes and spaces to ASCII. */
    public static String fold(String text) {
        String narrow = FULL_WIDTH
                .matcher(INVISIBLE.matcher(text).replaceAll(""))
                .replaceAll(wide ->
                        Matcher.quoteReplacement(Character.toString(wide.group().charAt(0) - FULL_WIDTH_OFFSET)));
        return SPACES.matcher(DASH.matcher(narrow).replaceAll("-"))
                .replaceAll(" ")
                .strip();
    }

    /** Folds a code in which case, spaces and hyphens mean nothing. The result is in upper case, without either. */
    public static String toCode(String text) {
        return fold(text).replace(" ", "").replace("-", "").toUpperCase(Locale.ROOT);
    }

    /** Folds a case number to upper case, and puts hyphens in place of any spaces between its parts. */
    public static String toCaseNumber(String text) {
        return fold(text).replaceAll("[ -]+", "-").toUpperCase(Locale.ROOT);
    }

    /** Returns the form in which a search compares texts. Search indexes store it, so it must not change. */
    public static String toSearchTerm(String text) {
        return SEPARATORS
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    /** Folds a number and removes its separators if they are between thousands. {@code 1,50} keeps its comma. */
    public static String toNumber(String text) {
        String folded = fold(text);
        return THOUSANDS.matcher(folded).matches() ? folded.replace(",", "").replace(" ", "") : folded;
    }

    /**
     * Returns a mobile number of mainland China as its 11 digits, and a number with another country code in the form of
     * E.164. Empty for any other text.
     */
    public static Optional<String> toMobileNumber(String text) {
        String digits = toCode(text);
        Matcher mainland = MAINLAND_MOBILE.matcher(digits);
        Matcher international = INTERNATIONAL.matcher(digits);
        if (mainland.matches()) {
            return Optional.of(mainland.group(1));
        }
        return international.matches() ? Optional.of("+" + international.group(1)) : Optional.empty();
    }

    /**
     * Returns the first spelling of the text that a field's format accepts. The text itself comes first, so a valid value
     * never changes.
     *
     * <p>Groups such as {@code 6222 0212 3456} are joined only if the format refuses a single digit. Otherwise the value
     * may be an amount, and {@code 1000-2000} is not 10002000. Separators between thousands stay too, because packs of
     * release 1.0.0 rely on a pattern to refuse them; the browser removes them beforehand.
     */
    public static Optional<String> resolve(String text, Predicate<String> accepts) {
        return spellings(text, !accepts.test("1")).filter(accepts).findFirst();
    }

    /** Returns the first spelling of the text that is a stored key. The text itself comes first. */
    public static Optional<String> findKey(String text, Predicate<String> exists) {
        return spellings(text, true).filter(exists).findFirst();
    }

    private static Stream<String> spellings(String text, boolean mayJoin) {
        String folded = fold(text);
        List<String> spellings = new ArrayList<>(
                List.of(text, trim(text), folded, folded.toUpperCase(Locale.ROOT), folded.toLowerCase(Locale.ROOT)));
        String joined = toCode(text);
        if (mayJoin && joined.length() >= MIN_GROUPED_LENGTH) {
            if (GROUPS.matcher(folded).matches()) {
                spellings.addAll(List.of(joined, joined.toLowerCase(Locale.ROOT)));
            }
            toMobileNumber(text).ifPresent(spellings::add);
        }
        return spellings.stream().distinct().filter(spelling -> !spelling.isEmpty());
    }
}
