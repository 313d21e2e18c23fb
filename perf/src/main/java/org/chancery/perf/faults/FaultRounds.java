package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.gate.GateSteps.Step;
import org.chancery.engine.trial.PostgresServer;

/**
 * Runs seeded rounds that kill a node at a commit gate step and restart it. Each start verifies the state left by the
 * previous one. With PostgreSQL, the server is also killed in every third round.
 */
public final class FaultRounds {

    /** A fresh directory is used after this many rounds, to keep verification fast. */
    private static final int ROUNDS_PER_FOLDER = 21;

    private static final int MAX_OCCURRENCE = 12;
    private static final long PATIENCE_SECONDS = 300;
    private static final int SERVER_DIES = 3;

    private final Path folder;
    private final Random random;
    private final PrintStream out;
    private final Optional<PostgresServer> server;
    private final Map<Step, Integer> deaths = new EnumMap<>(Step.class);

    /** @param folder the directory for the nodes' data and output */
    public FaultRounds(Path folder, long seed, PrintStream out) {
        this(folder, seed, out, Optional.empty());
    }

    /** @param server the nodes' database server; empty for H2 */
    public FaultRounds(Path folder, long seed, PrintStream out, Optional<PostgresServer> server) {
        this.server = server;
        this.folder = folder;
        this.random = new Random(seed);
        this.out = out;
        out.println("fault rounds, seed " + seed);
    }

    /** @return the violations; empty if there are none */
    public List<String> run(int rounds) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        List<String> wrong = new ArrayList<>();
        for (int round = 0; round < rounds && wrong.isEmpty(); round++) {
            Path data = folder.resolve("data-" + round / ROUNDS_PER_FOLDER);
            Step step = Step.values()[round % Step.values().length];
            int occurrence = 1 + random.nextInt(MAX_OCCURRENCE);
            wrong.addAll(play(data, round, step, occurrence));
            boolean last = round == rounds - 1 || (round + 1) % ROUNDS_PER_FOLDER == 0;
            if (last && wrong.isEmpty()) {
                wrong.addAll(reckon(data, round));
                Victims.delete(data);
            }
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        out.printf(
                Locale.ROOT,
                "%d rounds, %s, %.0f s (%.1f s a round), %d faults%n",
                deaths.values().stream().mapToInt(Integer::intValue).sum(),
                deaths,
                seconds,
                seconds / Math.max(1, rounds),
                wrong.size());
        wrong.forEach(out::println);
        return wrong;
    }

    private List<String> play(Path data, int round, Step step, int occurrence)
            throws IOException, InterruptedException {
        if (Files.notExists(data)) {
            Files.createDirectories(data);
            if (server.isPresent()) {
                server.get().createDatabase(name(data));
            }
        }
        int status = victim(data, round, List.of("r" + round, step.name(), Integer.toString(occurrence)));
        if (server.isPresent() && round % SERVER_DIES == 0) {
            server.get().kill();
            server.get().startAgain();
        }
        if (status == FaultVictim.KILLED) {
            deaths.merge(step, 1, Integer::sum);
            return List.of();
        }
        return List.of("round " + round + " at " + step + "/" + occurrence + " ended with status " + status + ": "
                + output(data, round));
    }

    private List<String> reckon(Path data, int round) throws IOException, InterruptedException {
        int status = victim(data, round, List.of("end"));
        return status == 0
                ? List.of()
                : List.of("reckoning up after round " + round + " ended with status " + status + ": "
                        + output(data, round));
    }

    private int victim(Path data, int round, List<String> arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(data.toString()));
        all.addAll(arguments);
        List<String> command = Victims.command(folder, FaultVictim.class, all);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(outputFile(data, round).toFile());
        server.ifPresent(postgres -> builder.environment().put(FaultVictim.DATABASE, postgres.url(name(data))));
        Process victim = builder.start();
        if (!victim.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            victim.destroyForcibly().waitFor();
            return -1;
        }
        return victim.exitValue();
    }

    /** Returns the name of the PostgreSQL database for a data directory. */
    private static String name(Path data) {
        return data.getFileName().toString().replace('-', '_');
    }

    private static Path outputFile(Path data, int round) {
        return data.resolveSibling(data.getFileName() + "-round-" + round + ".out");
    }

    private static String output(Path data, int round) throws IOException {
        List<String> lines = Files.readAllLines(outputFile(data, round));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }
}
