package org.chancery.perf;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses the numeric arguments of a benchmark. */
public final class Sizes {

    private Sizes() {}

    /** Returns the given arguments, padded with defaults. Exits with status 2 if they are invalid. */
    public static List<Integer> of(String usage, String[] arguments, int... usual) {
        if (arguments.length > usual.length
                || !Stream.of(arguments).allMatch(number -> number.matches("[1-9]\\d{0,6}"))) {
            System.err.println("Nothing was started. Call it with numbers from 1 on: bench " + usage);
            System.exit(2);
        }
        return IntStream.range(0, usual.length)
                .mapToObj(i -> i < arguments.length ? Integer.parseInt(arguments[i]) : usual[i])
                .toList();
    }
}
