package org.chancery.engine.model.standard;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects conditions that are obviously exhaustive, so that no default flow is needed. */
public final class Alternatives {

    /** Conditions that only compare one variable with these strings. */
    public record Among(String variable, Set<String> texts) {}

    private static final int LONGEST = 1_000;
    private static final int MOST = 50;
    private static final String NAME = "([\\p{L}_][\\p{L}\\p{N}_]*+)";
    private static final Pattern WRAPPED = Pattern.compile("[$#]\\{(.*)}");
    private static final Pattern NAMED_VALUE =
            Pattern.compile(NAME + " ?(?:==? ?(?:true|false|[\"'][^\"']*+[\"'])|in ?\\([^()]*+\\))");
    private static final Pattern THRESHOLD = Pattern.compile(NAME + " ?(<=|>=|<|>|==?) ?(-?\\d{1,18}(?:\\.\\d{1,9})?)");
    private static final Pattern TEXT = Pattern.compile("(?:\"[^\"\\\\]*+\"|'[^'\\\\]*+')");
    private static final Pattern TEXTS =
            Pattern.compile(NAME + " ?(==? ?%1$s|in ?\\( ?%1$s(?: ?, ?%1$s)*+ ?\\))".formatted(TEXT));
    private static final BigDecimal A_LITTLE = new BigDecimal("1e-12");

    private Alternatives() {}

    static boolean areComplete(List<String> conditions) {
        if (areTooMuch(conditions)) {
            return false;
        }
        List<String> plain = conditions.stream().map(Alternatives::plain).toList();
        return plain.stream().anyMatch(one -> denials(one).anyMatch(plain::contains))
                || !ofOneName(plain, NAMED_VALUE).isEmpty() // the gateway coverage rule checks the values
                || coverAllNumbers(ofOneName(plain, THRESHOLD));
    }

    /** Returns the variable and the strings it is compared with; empty if any condition has another form. */
    public static Optional<Among> among(List<String> conditions) {
        List<Matcher> read = areTooMuch(conditions)
                ? List.of()
                : ofOneName(conditions.stream().map(Alternatives::plain).toList(), TEXTS);
        Set<String> texts = read.stream()
                .flatMap(one -> TEXT.matcher(one.group(2)).results())
                .map(quoted -> quoted.group().substring(1, quoted.group().length() - 1))
                .collect(Collectors.toSet());
        return read.stream().findFirst().map(first -> new Among(first.group(1), texts));
    }

    private static boolean areTooMuch(List<String> conditions) {
        return conditions.size() > MOST || conditions.stream().anyMatch(text -> text.length() > LONGEST);
    }

    private static String plain(String condition) {
        String text = condition.strip().replaceAll("\\s+", " ");
        Matcher wrapped = WRAPPED.matcher(text);
        return wrapped.matches() ? wrapped.group(1).strip() : text;
    }

    private static Stream<String> denials(String text) {
        return Stream.of(
                        "not(" + text + ")",
                        "not " + text,
                        "!(" + text + ")",
                        "!" + text,
                        text.replaceFirst("(?<![<>!=])==?", "!="))
                .filter(denial -> !denial.equals(text));
    }

    /** Returns the matches; empty unless all conditions match the pattern and test the same variable. */
    private static List<Matcher> ofOneName(List<String> conditions, Pattern form) {
        List<Matcher> read =
                conditions.stream().map(form::matcher).filter(Matcher::matches).toList();
        boolean alike = read.size() == conditions.size()
                && read.stream().map(one -> one.group(1)).distinct().count() == 1;
        return alike ? read : List.of();
    }

    private static boolean coverAllNumbers(List<Matcher> thresholds) {
        return !thresholds.isEmpty()
                && thresholds.stream()
                        .map(one -> new BigDecimal(one.group(3)))
                        .flatMap(limit -> Stream.of(limit.subtract(A_LITTLE), limit, limit.add(A_LITTLE)))
                        .allMatch(value -> thresholds.stream().anyMatch(one -> holds(one, value)));
    }

    private static boolean holds(Matcher threshold, BigDecimal value) {
        int side = value.compareTo(new BigDecimal(threshold.group(3)));
        return threshold.group(2).contains(side < 0 ? "<" : side > 0 ? ">" : "=");
    }
}
