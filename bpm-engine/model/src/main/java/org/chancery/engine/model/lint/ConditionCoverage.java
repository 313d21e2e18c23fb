package org.chancery.engine.model.lint;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects conditions that are obviously exhaustive, so that no default flow is needed. */
public final class ConditionCoverage {

    /** Conditions that only compare one variable with these strings. */
    public record StringComparison(String variable, Set<String> values) {}

    private static final int MAX_LENGTH = 1_000;
    private static final int MAX_CONDITIONS = 50;
    private static final String NAME = "([\\p{L}_][\\p{L}\\p{N}_]*+)";
    private static final Pattern WRAPPED = Pattern.compile("[$#]\\{(.*)}");
    private static final Pattern NAMED_VALUE =
            Pattern.compile(NAME + " ?(?:==? ?(?:true|false|[\"'][^\"']*+[\"'])|in ?\\([^()]*+\\))");
    private static final Pattern THRESHOLD = Pattern.compile(NAME + " ?(<=|>=|<|>|==?) ?(-?\\d{1,18}(?:\\.\\d{1,9})?)");
    private static final Pattern TEXT = Pattern.compile("(?:\"[^\"\\\\]*+\"|'[^'\\\\]*+')");
    private static final Pattern TEXTS =
            Pattern.compile(NAME + " ?(==? ?%1$s|in ?\\( ?%1$s(?: ?, ?%1$s)*+ ?\\))".formatted(TEXT));
    private static final BigDecimal EPSILON = new BigDecimal("1e-12");

    private ConditionCoverage() {}

    static boolean areExhaustive(List<String> conditions) {
        if (exceedLimits(conditions)) {
            return false;
        }
        List<String> normalized =
                conditions.stream().map(ConditionCoverage::normalize).toList();
        return normalized.stream().anyMatch(one -> negations(one).anyMatch(normalized::contains))
                || !matchOnSameVariable(normalized, NAMED_VALUE)
                        .isEmpty() // the gateway coverage rule checks the values
                || coverAllNumbers(matchOnSameVariable(normalized, THRESHOLD));
    }

    /** Returns the variable and the strings it is compared with; empty if any condition has another form. */
    public static Optional<StringComparison> asStringComparison(List<String> conditions) {
        List<Matcher> matches = exceedLimits(conditions)
                ? List.of()
                : matchOnSameVariable(
                        conditions.stream().map(ConditionCoverage::normalize).toList(), TEXTS);
        Set<String> texts = matches.stream()
                .flatMap(one -> TEXT.matcher(one.group(2)).results())
                .map(quoted -> quoted.group().substring(1, quoted.group().length() - 1))
                .collect(Collectors.toSet());
        return matches.stream().findFirst().map(first -> new StringComparison(first.group(1), texts));
    }

    private static boolean exceedLimits(List<String> conditions) {
        return conditions.size() > MAX_CONDITIONS || conditions.stream().anyMatch(text -> text.length() > MAX_LENGTH);
    }

    private static String normalize(String condition) {
        String text = condition.strip().replaceAll("\\s+", " ");
        Matcher wrapped = WRAPPED.matcher(text);
        return wrapped.matches() ? wrapped.group(1).strip() : text;
    }

    private static Stream<String> negations(String text) {
        return Stream.of(
                        "not(" + text + ")",
                        "not " + text,
                        "!(" + text + ")",
                        "!" + text,
                        text.replaceFirst("(?<![<>!=])==?", "!="))
                .filter(negation -> !negation.equals(text));
    }

    /** Returns the matches; empty unless all conditions match the pattern and test the same variable. */
    private static List<Matcher> matchOnSameVariable(List<String> conditions, Pattern pattern) {
        List<Matcher> matches = conditions.stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .toList();
        boolean uniform = matches.size() == conditions.size()
                && matches.stream().map(one -> one.group(1)).distinct().count() == 1;
        return uniform ? matches : List.of();
    }

    private static boolean coverAllNumbers(List<Matcher> thresholds) {
        return !thresholds.isEmpty()
                && thresholds.stream()
                        .map(one -> new BigDecimal(one.group(3)))
                        .flatMap(limit -> Stream.of(limit.subtract(EPSILON), limit, limit.add(EPSILON)))
                        .allMatch(value -> thresholds.stream().anyMatch(one -> isSatisfied(one, value)));
    }

    private static boolean isSatisfied(Matcher threshold, BigDecimal value) {
        int side = value.compareTo(new BigDecimal(threshold.group(3)));
        return threshold.group(2).contains(side < 0 ? "<" : side > 0 ? ">" : "=");
    }
}
