package org.chancery.features.city.twin.ngsi;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.engine.api.value.LinearRegexCompiler;

/**
 * A client-supplied regular expression. RE2 never backtracks, so run time is bounded by text length times program size.
 */
public final class BoundedRegex implements Predicate<String> {

    public static final String TOO_COMPLEX = "The regular expression is too long, or repeats too much.";

    private static final int MAX_LENGTH = 200;
    private static final int MAX_PROGRAM_SIZE = 500;

    private final Pattern pattern;

    BoundedRegex(String text) {
        try {
            pattern = compile(text).orElseThrow(() -> NgsiException.Kind.TOO_COMPLEX.exception(TOO_COMPLEX));
        } catch (PatternSyntaxException e) {
            throw NgsiException.badData("Invalid regular expression: " + e.getDescription() + ".");
        }
    }

    /**
     * @return empty if the expression is {@link #TOO_COMPLEX}
     * @throws PatternSyntaxException if the expression is invalid
     */
    public static Optional<Pattern> compile(String text) {
        return text.length() <= MAX_LENGTH ? LinearRegexCompiler.compile(text, MAX_PROGRAM_SIZE) : Optional.empty();
    }

    /** Returns whether the pattern matches anywhere in the text. */
    @Override
    public boolean test(String text) {
        return pattern.matcher(text).find();
    }
}
