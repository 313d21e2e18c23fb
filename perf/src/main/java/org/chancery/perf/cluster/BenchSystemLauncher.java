package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.faults.ChildJvms;
import org.chancery.perf.faults.MultiProcessCluster;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.perf.faults.UnixSocketRpc;
import org.chancery.perf.gate.EngineVariant;

/** Starts the systems under test, each in its own processes, with a shared clock. */
final class BenchSystemLauncher {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final BenchResources resources;
    private final List<String> jvmOptions;

    /**
     * @param directory the directory for the nodes' data and output; its path must be short
     * @param jvmOptions the JVM options for every engine
     */
    BenchSystemLauncher(Path directory, BenchResources resources, List<String> jvmOptions) {
        this.directory = directory;
        this.resources = resources;
        this.jvmOptions = new ArrayList<>(jvmOptions);
        this.jvmOptions.add("-D" + EngineVariant.START_TIME_PROPERTY + "=" + Instant.now());
    }

    /**
     * Starts three H2 nodes like {@code ./chancery cluster 3}, with witnesses and conformance checkers but no console.
     */
    BenchTarget startCluster() throws Exception {
        MultiProcessCluster cluster = resources.open(() -> MultiProcessCluster.launch(directory, this::command));
        return new BenchTarget("cluster of three nodes", cluster.sockets(), cluster.pids());
    }

    /**
     * Starts one engine without a ledger, on PostgreSQL with fsync.
     *
     * @param replicas the number of replicas that must persist a commit before it is confirmed
     */
    BenchTarget startOperaton(String name, int replicas) throws Exception {
        PostgresServer server = resources.open(PostgresServer::new);
        List<Long> processes = new ArrayList<>(List.of(server.pid()));
        for (int i = 0; i < replicas; i++) {
            processes.add(resources.open(server::startReplica).pid());
        }
        if (replicas > 0) {
            server.requireSynchronousReplicas(replicas);
        }
        Path data = Files.createDirectories(directory.resolve("operaton-" + replicas));
        Path socket = directory.resolve("operaton-" + replicas + ".sock");
        Path output = directory.resolve("operaton-" + replicas + ".out");
        List<String> command = command(List.of(data.toString(), socket.toString(), server.url("postgres")));
        Process engine = ChildProcesses.start(new ProcessBuilder(command), output);
        resources.open(() -> () -> engine.destroyForcibly().waitFor());
        ChildProcesses.awaitReady(engine, output, READY_TIMEOUT, () -> isResponding(socket));
        processes.add(engine.pid());
        return new BenchTarget(name, List.of(socket), processes);
    }

    List<String> command(List<String> arguments) {
        return ChildJvms.command(directory, LoadTestNode.class, jvmOptions, arguments);
    }

    private static boolean isResponding(Path socket) {
        try {
            return NodeResponse.parse(UnixSocketRpc.call(socket, "lag", BenchTarget.TIMEOUT))
                    .isSuccess();
        } catch (IOException notYet) {
            return false;
        }
    }
}
