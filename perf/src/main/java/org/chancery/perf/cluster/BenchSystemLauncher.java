package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    /** Starts three H2 nodes like {@code ./chancery cluster 3}, with witnesses and conformance checkers but no console. */
    ComparedSystem startCluster() throws Exception {
        MultiProcessCluster cluster =
                resources.open(() -> MultiProcessCluster.launch(directory, this::comparedCommand));
        return new ComparedSystem(
                new BenchTarget("three nodes", cluster.sockets(), cluster.pids()),
                cluster.dataDirectory(0),
                Optional.empty());
    }

    /** Starts one H2 node with three voters and two witnesses, and without a console. It keeps the data of its name. */
    ComparedSystem startSingleNode(String name) throws Exception {
        BenchTarget target = new BenchTarget(name, List.of(socket(name)), List.of(start(name, "single")));
        return new ComparedSystem(target, directory.resolve(name), Optional.empty());
    }

    /**
     * Starts unmodified Operaton on PostgreSQL with fsync.
     *
     * @param replicas the number of replicas that must persist a commit before it is confirmed
     */
    ComparedSystem startOperaton(int replicas) throws Exception {
        PostgresServer server = resources.open(() -> new PostgresServer("shared_preload_libraries=pg_stat_statements"));
        server.query("alter system set pg_stat_statements.track = 'none'");
        server.query("select pg_reload_conf()");
        List<Long> processes = new ArrayList<>(List.of(server.pid()));
        for (int i = 0; i < replicas; i++) {
            processes.add(resources.open(server::startReplica).pid());
        }
        if (replicas > 0) {
            server.requireSynchronousReplicas(replicas);
        }
        processes.add(start("operaton", server.url("postgres")));
        String name = replicas == 0 ? "Operaton" : "Operaton with " + replicas + " replicas";
        return new ComparedSystem(
                new BenchTarget(name, List.of(socket("operaton")), processes), directory, Optional.of(server));
    }

    /** @return the process id */
    private long start(String name, String kind) throws Exception {
        Path output = directory.resolve(name + ".out");
        List<String> command = comparedCommand(
                List.of(directory.resolve(name).toString(), socket(name).toString(), kind));
        Process engine = ChildProcesses.start(new ProcessBuilder(command), output);
        resources.open(() -> () -> engine.destroyForcibly().waitFor());
        ChildProcesses.awaitReady(engine, output, READY_TIMEOUT, () -> isResponding(socket(name)));
        return engine.pid();
    }

    private Path socket(String name) {
        return directory.resolve(name + ".sock");
    }

    List<String> comparedCommand(List<String> arguments) {
        return ChildJvms.command(ComparedNode.class, jvmOptions, arguments);
    }

    List<String> command(List<String> arguments) {
        return ChildJvms.command(LoadTestNode.class, jvmOptions, arguments);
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
