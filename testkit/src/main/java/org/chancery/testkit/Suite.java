package org.chancery.testkit;

import java.util.Set;

/**
 * JUnit tags of the slow test suites, for example {@code @Tag(Suite.CLUSTER)} on a class or a method. A test has at
 * most one of them. A test with none is in the fast tier.
 */
public final class Suite {

    /** User journeys in Chromium. */
    public static final String BROWSER = "browser";

    /** Screens in both languages, both themes and all widths, checked with axe-core; keyboard use. */
    public static final String ACCESSIBILITY = "accessibility";

    /** Tests that need a PostgreSQL server. */
    public static final String POSTGRES = "postgres";

    /** Several nodes, shards or Raft groups working together. */
    public static final String CLUSTER = "cluster";

    /** Crashes, damaged data, full disks, dishonest members and long randomized runs. */
    public static final String FAULTS = "faults";

    /** Third-party programs, clients and models. */
    public static final String INTEROP = "interop";

    /** Measurements that are written as JUnit tests. Only {@code ./chancery bench} runs them. */
    public static final String BENCHMARK = "benchmark";

    /** Every tag that takes a test out of the fast tier. */
    public static final Set<String> TAGS =
            Set.of(BROWSER, ACCESSIBILITY, POSTGRES, CLUSTER, FAULTS, INTEROP, BENCHMARK);

    private Suite() {}
}
