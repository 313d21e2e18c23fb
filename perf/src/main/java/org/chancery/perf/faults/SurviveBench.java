package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** {@code ./chancery bench survive [minutes] [seed]}: injects faults into a cluster, by default for 30 minutes. */
public final class SurviveBench {

    private static final String MINUTES = "30";

    private SurviveBench() {}

    /** Runs the benchmark. Exits with status 1 on any lost or duplicated change, or incorrect response. */
    public static void run(String[] arguments) throws Exception {
        long minutes = Long.parseLong(arguments.length > 0 ? arguments[0] : MINUTES);
        long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
        Path folder = Files.createTempDirectory("survive");
        System.out.println("data and output in " + folder);
        boolean well = new SurviveRounds(folder, seed, System.out)
                .run(Duration.ofMinutes(minutes))
                .isEmpty();
        System.exit(well ? 0 : 1);
    }
}
