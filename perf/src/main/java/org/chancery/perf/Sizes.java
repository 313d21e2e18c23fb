package org.chancery.perf;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The numbers that a bench is called with. */
public final class Sizes {

    private Sizes() {}

    /** Those that were given, then the usual ones. Ends the process with status 2 if they will not do. */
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
