package org.chancery.engine.gate;

import java.util.regex.Pattern;

/** Matches the non-code parts of FEEL: strings (DMN 1.3 §10.3.1.2), comments and names in backticks. */
public final class FeelTokens {

    /**
     * Matches each token whole, so that none can start inside another: group {@code text}, group {@code name} or a
     * comment. Strings use a possessive quantifier ({@code *+}), because backtracking needs one stack frame per
     * character.
     */
    public static final Pattern TOKENS = Pattern.compile(
            "(?<text>\"(?:\\\\.|[^\"\\\\])*+\")|`(?<name>[^`]+)`|//[^\\n]*|/\\*.*?\\*/", Pattern.DOTALL);

    private FeelTokens() {}
}
