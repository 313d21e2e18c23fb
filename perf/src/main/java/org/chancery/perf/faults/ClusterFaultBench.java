package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** {@code ./chancery bench survive [minutes] [seed]}: injects faults into a cluster, by default for 30 minutes. */
public final class ClusterFaultBench {

    private static final String DEFAULT_MINUTES = "30";

    private ClusterFaultBench() {}

    /** Runs the benchmark. Exits with status 1 on any lost or duplicated change, or incorrect response. */
    public static void run(String[] arguments) throws Exception {
        long minutes = Long.parseLong(arguments.length > 0 ? arguments[0] : DEFAULT_MINUTES);
        long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
        Path directory = Files.createTempDirectory("survive");
        System.out.println("data and output in " + directory);
        boolean passed = new ClusterFaultRunner(directory, seed, System.out)
                .run(Duration.ofMinutes(minutes))
                .isEmpty();
        System.exit(passed ? 0 : 1);
    }
}
