package org.chancery.features.reports.engine.statistics;

/** SQLite expressions that assign durations to the histogram buckets of {@link org.chancery.features.reports.api.DurationHistogram}. */
public final class DurationBuckets {

    private DurationBuckets() {}

    /** Clamps a duration to zero, since a new leader's clock may be behind the previous leader's. */
    static String nonNegative(String expression) {
        return "max(" + expression + ", 0)";
    }

    /** Uses 100 buckets per power of e; about 2,400 cover a millisecond to a year. */
    static String bucketOf(String millis) {
        return "floor(100 * ln(cast(" + millis + " + 1 as double precision)))";
    }

    /** Computes the same bucket in Java. */
    public static int bucketOf(long millis) {
        return (int) Math.floor(100 * Math.log(millis + 1.0));
    }
}
