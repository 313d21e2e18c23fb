package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;

/** {@code ./chancery bench delivery}: crashes a node at each step of a cross-shard message delivery. */
public final class DeliveryBench {

    private DeliveryBench() {}

    /**
     * Runs the benchmark. Exits with status 1 if a message was lost or duplicated, or a node did not crash as planned.
     */
    public static void run() throws Exception {
        Path directory = Files.createTempDirectory("delivery");
        System.out.println("data and output in " + directory);
        System.exit(
                DeliveryCrashRunner.run(directory, DeliveryCrashPoint.ALL, System.out)
                                .isEmpty()
                        ? 0
                        : 1);
    }
}
