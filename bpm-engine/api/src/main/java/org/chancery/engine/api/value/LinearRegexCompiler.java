package org.chancery.engine.api.value;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;
import java.util.regex.MatchResult;

/** Compiles untrusted regular expressions. RE2 never backtracks, so a search costs text length times program size. */
public final class LinearRegexCompiler {

    /** The limit for patterns in models and forms, in RE2 instructions. */
    public static final int MODEL_PROGRAM_SIZE = 2_500;

    private static final int MAX_LENGTH = 1_000;
    private static final int MAX_EXPANSION = 100_000;

    private static final java.util.regex.Pattern COUNT =
            java.util.regex.Pattern.compile("([)E])?\\{(?:\\d+,)?(\\d+),?}");
    private static final java.util.regex.Pattern ESCAPE =
            java.util.regex.Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|.)");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");

    /** Whatever may include U+1C80 to U+1C88. RE2/J 1.8 loops for ever when it folds their case. */
    private static final Pattern UNFOLDABLE =
            Pattern.compile("\\\\x\\{|[\\x{1c80}-\\x{1c88}]|[\\x00-\\x{1c7f}]-\\\\?[^\\x00-\\x{1c7f}]");

    private LinearRegexCompiler() {}

    /**
     * @param source in RE2 syntax, plus the four-digit Unicode escapes of Java and JavaScript
     * @return empty if the expression is too complex
     * @throws PatternSyntaxException if it is invalid, or uses look-around or back-references
     */
    public static Optional<Pattern> compile(String source, int maxProgramSize) {
        return Optional.of(source)
                .filter(text -> text.length() <= MAX_LENGTH && estimateExpansion(text) <= MAX_EXPANSION)
                .map(text -> ESCAPE.matcher(text).replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\x{$1}"))
                .filter(text -> !IGNORES_CASE.matcher(text).find()
                        || !UNFOLDABLE.matcher(text).find())
                .map(Pattern::compile)
                .filter(pattern -> pattern.programSize() <= maxProgramSize);
    }

    /** Compilation unrolls counted repetitions. A count after a group or quotation may repeat everything before it. */
    private static double estimateExpansion(String text) {
        double size = 0;
        int position = 0;
        for (MatchResult count : COUNT.matcher(text).results().toList()) {
            double times = Math.max(1, Double.parseDouble(count.group(2)));
            size += count.start() - position;
            size = count.group(1) == null ? size + times : size * times;
            position = count.end();
        }
        return size;
    }
}
