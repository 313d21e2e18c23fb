package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.perf.faults.Answer;
import org.chancery.perf.faults.LocalLine;
import org.chancery.perf.faults.VictimCluster;
import org.chancery.perf.faults.Victims;
import org.chancery.perf.gate.Variant;

/** Starts the systems under test, each in its own processes, with a shared clock. */
final class Sides {

    private static final long READY_SECONDS = 300;

    private final Path folder;
    private final Belongings belongings;
    private final List<String> settings;

    /**
     * @param folder the directory for the nodes' data and output; its path must be short
     * @param settings the JVM options for every engine
     */
    Sides(Path folder, Belongings belongings, List<String> settings) {
        this.folder = folder;
        this.belongings = belongings;
        this.settings = new ArrayList<>(settings);
        this.settings.add("-D" + Variant.BEGUN + "=" + Instant.now());
    }

    /**
     * Starts three H2 nodes like {@code ./chancery cluster 3}, with witnesses and conformance checkers but no console.
     */
    Side cluster() throws Exception {
        VictimCluster cluster = belongings.open(() -> VictimCluster.ready(folder, this::command));
        return new Side("cluster of three nodes", cluster.lines(), cluster.pids());
    }

    /**
     * Starts one engine without a ledger, on PostgreSQL with fsync.
     *
     * @param replicas the number of replicas that must persist a commit before it is confirmed
     */
    Side operaton(String name, int replicas) throws Exception {
        PostgresServer server = belongings.open(PostgresServer::new);
        List<Long> processes = new ArrayList<>(List.of(server.pid()));
        for (int i = 0; i < replicas; i++) {
            processes.add(belongings.open(server::replica).pid());
        }
        if (replicas > 0) {
            server.confirmWith(replicas);
        }
        Path data = Files.createDirectories(folder.resolve("operaton-" + replicas));
        Path line = folder.resolve("operaton-" + replicas + ".line");
        Path output = folder.resolve("operaton-" + replicas + ".out");
        Process engine = new ProcessBuilder(command(List.of(data.toString(), line.toString(), server.url("postgres"))))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        belongings.open(() -> () -> engine.destroyForcibly().waitFor());
        awaitReady(engine, line, output);
        processes.add(engine.pid());
        return new Side(name, List.of(line), processes);
    }

    List<String> command(List<String> arguments) {
        return Victims.command(folder, LoadedNode.class, settings, arguments);
    }

    private static void awaitReady(Process engine, Path line, Path output) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (!answers(line)) {
            if (!engine.isAlive() || System.nanoTime() > end) {
                throw new IOException("Operaton alone did not start:\n" + Files.readString(output));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static boolean answers(Path line) {
        try {
            return Answer.of(LocalLine.ask(line, "lag", Side.PATIENCE)).kind() == Answer.Kind.TOLD;
        } catch (IOException notYet) {
            return false;
        }
    }
}
