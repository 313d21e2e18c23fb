package org.chancery.perf;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses the numeric arguments of a benchmark. */
public final class BenchArguments {

    private BenchArguments() {}

    /** Returns the given arguments, padded with defaults. Exits with status 2 if they are invalid. */
    public static List<Integer> parse(String usage, String[] arguments, int... defaults) {
        if (arguments.length > defaults.length
                || !Stream.of(arguments).allMatch(number -> number.matches("[1-9]\\d{0,6}"))) {
            System.err.println("Nothing was started. Call it with numbers from 1 on: bench " + usage);
            System.exit(2);
        }
        return IntStream.range(0, defaults.length)
                .mapToObj(i -> i < arguments.length ? Integer.parseInt(arguments[i]) : defaults[i])
                .toList();
    }
}
