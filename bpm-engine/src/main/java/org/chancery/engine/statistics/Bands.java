package org.chancery.engine.statistics;

/** How the database sorts durations into the bands of {@link org.chancery.engine.Durations}. */
public final class Bands {

    private Bands() {}

    /** The next leader's clock may be behind the last one's, so an end can lie before its beginning. */
    static String millis(String expression) {
        return "greatest(" + expression + ", 0)";
    }

    /** A hundred bands from one power of e to the next: some 2,400 reach from a millisecond to a year. */
    static String number(String millis) {
        return "floor(100 * ln(cast(" + millis + " + 1 as double precision)))";
    }

    /** The same, for a duration that the database does not count. */
    public static int number(long millis) {
        return (int) Math.floor(100 * Math.log(millis + 1.0));
    }
}
