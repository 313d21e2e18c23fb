package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.perf.BenchArguments;
import org.chancery.perf.MachineInfo;

/** {@code ./chancery bench rolling [times]}: restarts all nodes in turn under load, twice by default. */
public final class RollingRestartBench {

    private RollingRestartBench() {}

    /**
     * Runs the benchmark. Exits with status 1 on any failed request, lost or duplicated change, or incorrect response.
     */
    public static void run(String[] arguments) throws Exception {
        int times = BenchArguments.parse("rolling [TIMES]", arguments, 2).getFirst();
        Path directory = Files.createTempDirectory("rolling");
        System.out.println(MachineInfo.describe(directory));
        System.exit(
                new ClusterFaultRunner(directory, System.nanoTime(), System.out)
                                .rollingRestart(times)
                                .isEmpty()
                        ? 0
                        : 1);
    }
}
