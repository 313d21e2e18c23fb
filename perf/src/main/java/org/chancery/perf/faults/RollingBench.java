package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;

/** {@code ./chancery bench rolling [times]}: restarts all nodes in turn under load, twice by default. */
public final class RollingBench {

    private RollingBench() {}

    /**
     * Runs the benchmark. Exits with status 1 on any failed request, lost or duplicated change, or incorrect response.
     */
    public static void run(String[] arguments) throws Exception {
        int times = Sizes.of("rolling [TIMES]", arguments, 2).getFirst();
        Path folder = Files.createTempDirectory("rolling");
        System.out.println(Machine.told(folder));
        System.exit(
                new SurviveRounds(folder, System.nanoTime(), System.out)
                                .roll(times)
                                .isEmpty()
                        ? 0
                        : 1);
    }
}
