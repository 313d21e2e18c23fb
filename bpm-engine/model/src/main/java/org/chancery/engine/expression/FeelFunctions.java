package org.chancery.engine.expression;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.api.value.LinearRegexCompiler;
import org.kie.dmn.feel.lang.impl.NamedParameter;
import org.kie.dmn.feel.runtime.FEELFunction;
import org.kie.dmn.feel.runtime.functions.BuiltInFunctions;
import org.kie.dmn.feel.util.TypeUtil;

/**
 * The functions that models may call: the library's, with limits on work that outgrows the arguments; patterns on RE2;
 * and Camunda's common extensions. An invalid argument is a type error, but a missing value gives null.
 */
record FeelFunctions(FeelScope scope) {

    static final int CALL_UNITS = 200;

    /** For a function that is computed as a series. */
    static final int SERIES_UNITS = 50_000;

    static final Map<String, FEELFunction> LIBRARY = Stream.of(BuiltInFunctions.getFunctions())
            .filter(function -> !Set.of("now", "today", "decision table").contains(function.getName()))
            .collect(Collectors.toUnmodifiableMap(FEELFunction::getName, function -> function));

    /** The functions whose second argument is a pattern. */
    static final Set<String> REGEX = Set.of("matches", "replace", "split", "extract");

    private static final Map<String, String> ALIASES = Map.of("put", "context put", "put all", "context merge");

    /** The parameters of the functions that are implemented here. Only {@code flags} is optional. */
    private static final Map<String, List<String>> PARAMETERS = Map.ofEntries(
            Map.entry("matches", List.of("input", "pattern", "flags")),
            Map.entry("replace", List.of("input", "pattern", "replacement", "flags")),
            Map.entry("split", List.of("string", "delimiter")),
            Map.entry("extract", List.of("string", "pattern")),
            Map.entry("string", List.of("from")),
            Map.entry("upper case", List.of("string")),
            Map.entry("lower case", List.of("string")),
            Map.entry("trim", List.of("string")),
            Map.entry("is blank", List.of("string")),
            Map.entry("is empty", List.of("list")),
            Map.entry("is defined", List.of("value")),
            Map.entry("get or else", List.of("value", "default")),
            Map.entry("last day of month", List.of("date")));

    static final Set<String> NAMES = Stream.of(LIBRARY, ALIASES, PARAMETERS)
            .flatMap(functions -> functions.keySet().stream())
            .collect(Collectors.toUnmodifiableSet());

    private static final String ENDPOINT =
            " *(-?[0-9.]{0,40}|@?%1$s|(date|time|date and time|duration)\\(%1$s\\)) *".formatted("\"[\\w:+ -]{0,40}\"");

    /** The library would evaluate any other text as FEEL, without limits. */
    private static final Pattern RANGE =
            Pattern.compile(" *[\\[\\](]" + ENDPOINT + "\\.\\." + ENDPOINT + "[\\[\\])] *");

    private static final int COMPILE_UNITS = 1_000;
    private static final int STEPS_PER_UNIT = 5;

    /** @return empty if the pattern is invalid or too complex */
    static Optional<Pattern> compile(String pattern, String flags) {
        String modes = flags.replaceAll("[^smi]", "");
        String text = flags.contains("q")
                ? Pattern.quote(pattern)
                : flags.contains("x") ? pattern.replaceAll("\\s", "") : pattern;
        try {
            return LinearRegexCompiler.compile(
                    modes.isEmpty() ? text : "(?" + modes + ")" + text, LinearRegexCompiler.MODEL_PROGRAM_SIZE);
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    /** Puts named arguments in the order of the parameters. Those not given are null. */
    static List<?> toPositional(List<?> arguments, List<String> parameters) {
        if (arguments.isEmpty() || !(arguments.getFirst() instanceof NamedParameter)) {
            return arguments;
        }
        Map<String, Object> named = new HashMap<>();
        arguments.stream().map(NamedParameter.class::cast).forEach(one -> named.put(one.getName(), one.getValue()));
        List<?> values = parameters.stream().map(named::remove).toList();
        FeelValues.requireType(named.isEmpty());
        return values;
    }

    Object invoke(String name, List<?> arguments) {
        scope.budget.spend(CALL_UNITS);
        List<String> parameters = PARAMETERS.get(name);
        if (parameters != null) {
            List<?> values = toPositional(arguments, parameters);
            FeelValues.requireType(values.size() == parameters.size() || values.size() == parameters.indexOf("flags"));
            return invokeOwn(name, values);
        }
        List<Object> values = new ArrayList<>();
        for (Object argument : arguments) {
            // The library would allocate a list of that size for a parameter such as n999999999.
            FeelValues.requireType(!(argument instanceof NamedParameter named
                    && named.getName().matches(".*\\d\\d")));
            values.add(argument instanceof NamedParameter named ? named.getValue() : argument);
        }
        if (name.equals("date and time")
                && values.size() == 1
                && (values.getFirst() instanceof ZonedDateTime || values.getFirst() instanceof LocalDateTime)) {
            return values.getFirst(); // Camunda's models convert date fields, which are strings there
        }
        limit(name, flatten(values).toList());
        Object result = LIBRARY.get(ALIASES.getOrDefault(name, name)).invokeReflectively(scope, arguments.toArray());
        FeelValues.requireType(!scope.hasError() || values.contains(null) || values.contains(List.of()));
        return result;
    }

    private static Stream<Object> flatten(Object value) {
        return value instanceof List<?> list ? list.stream().flatMap(FeelFunctions::flatten) : Stream.ofNullable(value);
    }

    private void limit(String name, List<Object> values) {
        Stream<BigDecimal> numbers = values.stream().map(BigDecimal.class::cast);
        LongStream lengths = values.stream().mapToLong(value -> value.toString().length() + 1);
        long units = switch (name) {
            case "exp" -> {
                EvaluationBudget.require(
                        numbers.allMatch(number -> number.abs().doubleValue() <= EvaluationBudget.MAX_DIGITS));
                yield SERIES_UNITS;
            }
            case "range" -> {
                FeelValues.requireType(values.stream().allMatch(text -> RANGE.matches((String) text)));
                yield SERIES_UNITS;
            }
            // These also fail for strings, which the library would read as numbers of any size.
            case "log", "sqrt", "stddev" ->
                SERIES_UNITS + numbers.mapToLong(BigDecimal::precision).sum();
            case "mean", "median", "mode" ->
                numbers.mapToLong(BigDecimal::precision).sum();
            case "product", "number" -> (long) StrictMath.pow(lengths.sum(), 2) / EvaluationBudget.ITEM_UNITS;
            case "string join" -> values.size() * lengths.max().orElse(0);
            case "distinct values", "union" -> values.size() * lengths.sum() / STEPS_PER_UNIT;
            case "contains", "substring before", "substring after" ->
                lengths.limit(2).reduce(1, Math::multiplyExact) / STEPS_PER_UNIT;
            default -> 0;
        };
        scope.budget.spend(units);
    }

    private Object invokeOwn(String name, List<?> arguments) {
        Object value = arguments.getFirst();
        if (value == null) {
            return name.equals("is defined") ? false : name.equals("get or else") ? arguments.get(1) : null;
        }
        return switch (name) {
            case "is defined" -> true;
            case "get or else" -> value;
            case "string" ->
                value instanceof BigDecimal number ? number.toPlainString() : TypeUtil.formatValue(value, false);
            case "upper case" -> text(value).toUpperCase(Locale.ROOT);
            case "lower case" -> text(value).toLowerCase(Locale.ROOT);
            case "trim" -> text(value).strip();
            case "is blank" -> text(value).isBlank();
            case "is empty" -> ((List<?>) value).isEmpty();
            case "last day of month" -> LocalDate.from((Temporal) value).with(TemporalAdjusters.lastDayOfMonth());
            default ->
                arguments.get(1) == null
                        ? null
                        : applyRegex(
                                name,
                                arguments.stream().map(FeelFunctions::text).toList());
        };
    }

    private static String text(Object value) {
        return (String) (value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value);
    }

    private Object applyRegex(String name, List<String> arguments) {
        EvaluationBudget budget = scope.budget;
        String text = arguments.getFirst();
        String flags =
                arguments.size() > (name.equals("replace") ? 3 : 2) ? Objects.toString(arguments.getLast(), "") : "";
        FeelValues.requireType(flags.matches("[smixq]*"));
        Pattern pattern = compile(arguments.get(1), flags)
                .orElseThrow(() -> FeelExpression.failure(FeelExpression.FORBIDDEN, name + "()"));
        budget.spend(COMPILE_UNITS + pattern.programSize());
        Matcher matcher = pattern.matcher(text);
        IntPredicate findAfter = end -> { // each search may read all the remaining text
            budget.spend((long) pattern.programSize() * (text.length() - end + 1) / STEPS_PER_UNIT);
            return matcher.find();
        };
        if (name.equals("matches")) {
            return findAfter.test(0);
        }
        List<String> parts = new ArrayList<>();
        StringBuilder replaced = new StringBuilder();
        int end = 0;
        for (; findAfter.test(end); end = matcher.end()) {
            if (name.equals("replace")) {
                String replacement = arguments.get(2);
                long groups = replacement
                        .chars()
                        .filter(character -> character == '$')
                        .count();
                budget.spend(replacement.length() + groups * matcher.group().length());
                matcher.appendReplacement(replaced, replacement);
            } else if (name.equals("extract")) {
                parts.add(matcher.group());
            } else if (matcher.end() > 0) {
                parts.add(text.substring(end, matcher.start()));
            }
        }
        if (name.equals("split")) {
            parts.add(text.substring(end));
        }
        return name.equals("replace") ? matcher.appendTail(replaced).toString() : parts;
    }
}
