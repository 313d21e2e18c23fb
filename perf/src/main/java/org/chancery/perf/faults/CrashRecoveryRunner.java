package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.gate.CommitFailpoints.Step;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.Timing;

/**
 * Runs seeded rounds that kill a node at a commit gate step and restart it. Each start verifies the state left by the
 * previous one. Every second pass over the steps kills it while it archives. With PostgreSQL, the server is also killed in every third round.
 */
public final class CrashRecoveryRunner {

    /** A fresh directory is used after this many rounds, to keep verification fast. */
    private static final int ROUNDS_PER_DIRECTORY = 21;

    private static final int MAX_OCCURRENCE = 12;
    private static final long TIMEOUT_SECONDS = 300;
    private static final int SERVER_CRASH_INTERVAL = 3;

    private final Path directory;
    private final Random random;
    private final PrintStream out;
    private final Optional<PostgresServer> server;
    private final Map<Step, Integer> crashes = new EnumMap<>(Step.class);

    /** @param directory the directory for the nodes' data and output */
    public CrashRecoveryRunner(Path directory, long seed, PrintStream out) {
        this(directory, seed, out, Optional.empty());
    }

    /** @param server the nodes' database server; empty for H2 */
    public CrashRecoveryRunner(Path directory, long seed, PrintStream out, Optional<PostgresServer> server) {
        this.server = server;
        this.directory = directory;
        this.random = new Random(seed);
        this.out = out;
        out.println("crash recovery, seed " + seed);
    }

    /** @return the violations; empty if there are none */
    public List<String> run(int rounds) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<String> violations = new ArrayList<>();
        for (int round = 0; round < rounds && violations.isEmpty(); round++) {
            Path data = directory.resolve("data-" + round / ROUNDS_PER_DIRECTORY);
            Step step = Step.values()[round % Step.values().length];
            int occurrence = 1 + random.nextInt(MAX_OCCURRENCE);
            violations.addAll(runRound(data, round, step, occurrence));
            boolean last = round == rounds - 1 || (round + 1) % ROUNDS_PER_DIRECTORY == 0;
            if (last && violations.isEmpty()) {
                violations.addAll(verify(data, round));
                DataFiles.deleteRecursively(data);
            }
        }
        double seconds = Timing.secondsSince(start);
        out.printf(
                "%d rounds, %s, %.0f s (%.1f s a round), %d violations%n",
                crashes.values().stream().mapToInt(Integer::intValue).sum(),
                crashes,
                seconds,
                seconds / Math.max(1, rounds),
                violations.size());
        violations.forEach(out::println);
        return violations;
    }

    private List<String> runRound(Path data, int round, Step step, int occurrence)
            throws IOException, InterruptedException {
        if (Files.notExists(data)) {
            Files.createDirectories(data);
            if (server.isPresent()) {
                server.get().createDatabase(databaseName(data));
            }
        }
        boolean archiving = round / Step.values().length % 2 == 1;
        int status = runNode(
                data,
                round,
                archiving
                        ? List.of("r" + round, step.name(), Integer.toString(1 + occurrence % 2), "cases-archived")
                        : List.of("r" + round, step.name(), Integer.toString(occurrence)));
        if (server.isPresent() && round % SERVER_CRASH_INTERVAL == 0) {
            server.get().kill();
            server.get().restart();
        }
        if (status == CrashTestNode.EXIT_KILLED) {
            crashes.merge(step, 1, Integer::sum);
            return List.of();
        }
        return List.of("round " + round + " at " + step + "/" + occurrence + " ended with status " + status + ": "
                + ChildProcesses.tail(outputFile(data, round)));
    }

    private List<String> verify(Path data, int round) throws IOException, InterruptedException {
        int status = runNode(data, round, List.of("end"));
        return status == 0
                ? List.of()
                : List.of("verification after round " + round + " ended with status " + status + ": "
                        + ChildProcesses.tail(outputFile(data, round)));
    }

    private int runNode(Path data, int round, List<String> arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(data.toString()));
        all.addAll(arguments);
        List<String> command = ChildJvms.command(CrashTestNode.class, all);
        if (ChildJvms.hasOnlyJars()) { // starting the JVM dominates a round
            command.addAll(1, ChildJvms.classArchiveOptions(directory.resolve("classes.jsa")));
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        server.ifPresent(
                postgres -> builder.environment().put(CrashTestNode.DATABASE_ENV, postgres.url(databaseName(data))));
        Process process = ChildProcesses.start(builder, outputFile(data, round));
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
            return -1;
        }
        return process.exitValue();
    }

    /** Returns the name of the PostgreSQL database for a data directory. */
    private static String databaseName(Path data) {
        return data.getFileName().toString().replace('-', '_');
    }

    private static Path outputFile(Path data, int round) {
        return data.resolveSibling(data.getFileName() + "-round-" + round + ".out");
    }
}
