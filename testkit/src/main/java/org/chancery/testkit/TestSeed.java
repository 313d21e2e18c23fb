package org.chancery.testkit;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The seed of all randomized tests in a run. {@code ./chancery test} chooses it and prints it in the summary; {@code
 * --seed N} replays it. Under plain Maven or in an IDE, set the system property {@code chancery.seed}.
 */
public final class TestSeed {

    private static final String PROPERTY = "chancery.seed";
    private static final long SEED = configuredOrRandom();

    private TestSeed() {}

    /** The same value for every caller, so a test sees the same data whether it runs alone or with others. */
    public static long get() {
        return SEED;
    }

    private static long configuredOrRandom() {
        String configured = System.getProperty(PROPERTY);
        if (configured != null) {
            return Long.parseLong(configured);
        }
        long seed = ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE);
        System.out.println("Random tests use -D" + PROPERTY + "=" + seed);
        return seed;
    }
}
