package org.chancery.perf.faults;

import java.util.Locale;

/** A node's response to a benchmark request. */
public record NodeResponse(Kind kind, String text) {

    public enum Kind {
        TOLD,
        /** Nothing was changed. */
        REFUSED,
        /** The request may have taken effect. */
        UNKNOWN
    }

    public static NodeResponse parse(String line) {
        String[] parts = line.split(" ", 2);
        return new NodeResponse(Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts[1]);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + text;
    }
}
