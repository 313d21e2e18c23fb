package org.chancery.perf.faults;

import java.util.Locale;

/** A node's response to a benchmark request. */
public record NodeResponse(Kind kind, String text) {

    public enum Kind {
        /** The text is the result. */
        SUCCESS,
        /** Nothing was changed. */
        REJECTED,
        /** The request may have taken effect. */
        UNKNOWN
    }

    public static NodeResponse parse(String line) {
        String[] parts = line.split(" ", 2);
        return new NodeResponse(Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts[1]);
    }

    public static NodeResponse success(String text) {
        return new NodeResponse(Kind.SUCCESS, text);
    }

    public boolean isSuccess() {
        return kind == Kind.SUCCESS;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + text;
    }
}
