package org.chancery.engine.conformance;

import java.util.Arrays;
import java.util.Map;

/** Describes an internal checker failure by its type and location, so that it can be fixed. */
final class JudgeFailure {

    private static final String OURS = JudgeFailure.class.getPackageName() + ".";

    private JudgeFailure() {}

    /** Returns the details for {@code judge-failed}. The message is omitted because it could quote any data. */
    static Map<String, String> details(Throwable failure) {
        String place = Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(OURS))
                .findFirst()
                .map(frame -> frame.getClassName().substring(OURS.length()) + ":" + frame.getLineNumber())
                .orElse("-");
        return Map.of("failure", failure.getClass().getSimpleName(), "place", place);
    }
}
