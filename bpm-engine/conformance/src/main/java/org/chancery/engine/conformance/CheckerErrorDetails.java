package org.chancery.engine.conformance;

import java.util.Arrays;
import java.util.Map;

/** Describes an internal checker failure by its type and location, so that it can be fixed. */
final class CheckerErrorDetails {

    private static final String PACKAGE_PREFIX = CheckerErrorDetails.class.getPackageName() + ".";

    private CheckerErrorDetails() {}

    /** Returns the details for {@code judge-failed}. The message is omitted because it could quote any data. */
    static Map<String, String> details(Throwable failure) {
        String location = Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(PACKAGE_PREFIX))
                .findFirst()
                .map(frame -> frame.getClassName().substring(PACKAGE_PREFIX.length()) + ":" + frame.getLineNumber())
                .orElse("-");
        return Map.of("failure", failure.getClass().getSimpleName(), "place", location);
    }
}
