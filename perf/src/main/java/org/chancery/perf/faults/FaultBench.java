package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.fixtures.PostgresServer;

/** {@code ./chancery bench faults [rounds] [seed] [postgresql]}: crash recovery, by default 500 rounds on H2. */
public final class FaultBench {

    private static final String DEFAULT_ROUNDS = "500";

    private FaultBench() {}

    /** Runs the benchmark. Exits with status 1 on any lost or duplicated change. */
    public static void run(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments.length > 0 ? arguments[0] : DEFAULT_ROUNDS);
        long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
        Path directory = Files.createTempDirectory("chancery-faults");
        System.out.println("data and output in " + directory);
        if (!runRounds(directory, seed, rounds, arguments.length > 2).isEmpty()) {
            System.exit(1);
        }
    }

    private static List<String> runRounds(Path directory, long seed, int rounds, boolean postgres) throws Exception {
        if (!postgres) {
            return new CrashRecoveryRunner(directory, seed, System.out).run(rounds);
        }
        try (PostgresServer server = PostgresServer.withDelayedWrites()) {
            return new CrashRecoveryRunner(directory, seed, System.out, Optional.of(server)).run(rounds);
        }
    }
}
