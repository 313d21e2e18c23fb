package org.chancery.perf.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.trial.PostgresServer;

/** {@code ./chancery bench faults [rounds] [seed] [postgresql]}: crash recovery, by default 500 rounds on H2. */
public final class FaultBench {

    private static final String ROUNDS = "500";

    private FaultBench() {}

    /** Runs the benchmark. Exits with status 1 on any lost or duplicated change. */
    public static void run(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments.length > 0 ? arguments[0] : ROUNDS);
        long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
        Path folder = Files.createTempDirectory("chancery-faults");
        System.out.println("data and output in " + folder);
        if (!faults(folder, seed, rounds, arguments.length > 2).isEmpty()) {
            System.exit(1);
        }
    }

    private static List<String> faults(Path folder, long seed, int rounds, boolean postgres) throws Exception {
        if (!postgres) {
            return new FaultRounds(folder, seed, System.out).run(rounds);
        }
        try (PostgresServer server = PostgresServer.forgetful()) {
            return new FaultRounds(folder, seed, System.out, Optional.of(server)).run(rounds);
        }
    }
}
