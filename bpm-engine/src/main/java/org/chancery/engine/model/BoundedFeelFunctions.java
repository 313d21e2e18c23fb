package org.chancery.engine.model;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asJava;
import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asScala;

import camundajar.impl.scala.collection.Iterable;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.camunda.feel.FeelEngineClock;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.impl.interpreter.BuiltinFunctions;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.valuemapper.ValueMapper;
import org.chancery.engine.LinearRegexCompiler;

/** FEEL's built-in functions, with RE2 for regular expressions and limits on results that outgrow their arguments. */
record BoundedFeelFunctions(FeelBudget budget) implements FunctionProvider {

    /** The functions whose second argument is a pattern. */
    static final Set<String> REGEX = Set.of("matches", "replace", "split", "extract");

    private static final Set<String> ROUNDING =
            Set.of("decimal", "floor", "ceiling", "round up", "round down", "round half up", "round half down");
    private static final BuiltinFunctions LIBRARY =
            new BuiltinFunctions(FeelEngineClock.SystemClock$.MODULE$, ValueMapper.defaultValueMapper());
    private static final int COMPILE_UNITS = 1_000;
    private static final int REGEX_STEPS_PER_UNIT = 5;

    static boolean exists(String name) {
        return LIBRARY.getFunctions(name).nonEmpty();
    }

    /** @return empty if the pattern is invalid or too complex */
    static Optional<Pattern> compile(String pattern, String flags) {
        String modes = flags.replaceAll("[^smi]", "");
        String text = flags.contains("x") ? pattern.replaceAll("\\s", "") : pattern;
        try {
            return LinearRegexCompiler.compile(
                    modes.isEmpty() ? text : "(?" + modes + ")" + text, LinearRegexCompiler.MODEL_PROGRAM_SIZE);
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public Iterable<String> functionNames() {
        return LIBRARY.functionNames();
    }

    @Override
    public camundajar.impl.scala.collection.immutable.List<ValFunction> getFunctions(String name) {
        return LIBRARY.getFunctions(name)
                .map(original -> new ValFunction(
                        original.params(),
                        arguments -> invoke(name, original, asJava(arguments)),
                        original.hasVarArgs()));
    }

    private Object invoke(String name, ValFunction original, List<Val> arguments) {
        if (REGEX.contains(name)) {
            return arguments.stream().allMatch(ValString.class::isInstance)
                    ? applyRegex(
                            name,
                            arguments.stream()
                                    .map(text -> ((ValString) text).value())
                                    .toList())
                    : new ValError("Illegal arguments");
        }
        if (arguments.size() > 1) {
            if (ROUNDING.contains(name) && arguments.get(1) instanceof ValNumber scale) {
                budget.require(Math.abs(scale.value().toDouble()) <= FeelBudget.MAX_DIGITS);
            } else if (name.equals("string join")
                    && arguments.get(0) instanceof ValList list
                    && arguments.get(1) instanceof ValString delimiter) {
                budget.spend((long) list.items().size() * delimiter.value().length());
            }
        }
        if (original.hasVarArgs()) { // together, they must fit in one value
            budget.charge(arguments.getLast());
        }
        return original.invoke().apply(asScala(arguments).toList());
    }

    private Object applyRegex(String name, List<String> arguments) {
        String text = arguments.getFirst();
        int flags = name.equals("replace") ? 3 : 2;
        Pattern pattern = compile(arguments.get(1), arguments.size() > flags ? arguments.get(flags) : "")
                .orElseThrow(() -> FeelBudget.forbidden(name + "()"));
        budget.spend(COMPILE_UNITS + pattern.programSize());
        Matcher matcher = pattern.matcher(text);
        IntPredicate findAfter = end -> { // each search may read all the remaining text
            budget.spend((long) pattern.programSize() * (text.length() - end + 1) / REGEX_STEPS_PER_UNIT);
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
