package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.SampleSummary;

/**
 * {@code ./chancery bench cluster [clients [seconds [rounds]]]}: compares three local nodes with standalone Operaton,
 * both on a single PostgreSQL server and on one with two synchronous replicas. The same workload runs against each in
 * alternating blocks.
 */
public final class ClusterBench {

    private static final int REPLICAS = 2;
    private static final int REPLAYS = 3;

    private final int clients;
    private final int seconds;
    private final int rounds;
    private final Duration maxWarmUp;
    private final List<String> jvmOptions;
    private final PrintStream out;

    /**
     * @param seconds the length of a block
     * @param maxWarmUp the maximum warm-up per system
     * @param jvmOptions the JVM options for every engine
     */
    ClusterBench(int clients, int seconds, int rounds, Duration maxWarmUp, List<String> jvmOptions, PrintStream out) {
        this.maxWarmUp = maxWarmUp;
        this.jvmOptions = jvmOptions;
        this.clients = clients;
        this.seconds = seconds;
        this.rounds = rounds;
        this.out = out;
    }

    public static void run(int clients, int seconds, int rounds) throws Exception {
        ClusterBench bench =
                new ClusterBench(clients, seconds, rounds, JitWarmUp.DEFAULT_MAX_DURATION, List.of(), System.out);
        BenchResources.runWith(resources -> bench.compare(resources).print(System.out));
    }

    /** Starts all systems, runs the workload against each in turn, and finally replays the cluster's ledger. */
    ClusterBenchResult compare(BenchResources resources) throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench");
        resources.open(() -> () -> DataFiles.deleteRecursively(directory));
        out.println(MachineInfo.describe(directory));
        BenchSystemLauncher launcher = new BenchSystemLauncher(directory, resources, jvmOptions);
        List<BenchTarget> systems = List.of(
                launcher.startCluster(),
                launcher.startOperaton("Operaton on PostgreSQL", 0),
                launcher.startOperaton("Operaton on PostgreSQL with " + REPLICAS + " replicas", REPLICAS));
        out.printf("%d clients, %d rounds of alternating %d s blocks%n", clients, rounds, seconds);
        List<ThroughputStats> stats =
                Stream.generate(ThroughputStats::new).limit(systems.size()).toList();
        ClientWorkload workload = new ClientWorkload(clients);
        JitWarmUp warmUp = new JitWarmUp(seconds, maxWarmUp, out);
        long executed = warmUp.run(systems.getFirst(), workload);
        for (BenchTarget other : systems.subList(1, systems.size())) {
            warmUp.run(other, workload);
        }
        for (int round = 1; round <= rounds; round++) {
            for (int turn = 0; turn < systems.size(); turn++) {
                int index = (round + turn) % systems.size();
                ThroughputStats.Block block = workload.run(systems.get(index), seconds, stats.get(index));
                stats.get(index).add(block);
                executed += index == 0 ? block.total() : 0;
                out.printf(
                        "  round %d %-44s %7.1f transitions/s, %5.1f ms of CPU time each%n",
                        round, systems.get(index).name(), block.perSecond(), block.cpuMillis());
            }
        }
        return new ClusterBenchResult(systems, stats, measureReplay(systems.getFirst(), executed));
    }

    /** @return transitions per second */
    private static SampleSummary measureReplay(BenchTarget cluster, long executed)
            throws IOException, InterruptedException {
        double[] rates = new double[REPLAYS];
        for (int i = 0; i < REPLAYS; i++) {
            rates[i] = executed / replaySeconds(cluster);
        }
        return SampleSummary.of(rates);
    }

    /** Times a replay on the first node that is a standby, since leadership may move between replays. */
    private static double replaySeconds(BenchTarget cluster) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + BenchTarget.TIMEOUT.toNanos();
        for (int node = 0; System.nanoTime() < deadline; node++) {
            String response = cluster.send(node, "replay");
            if (!response.equals(ReplayTimer.NO_STANDBY)) {
                return Double.parseDouble(response);
            }
            Thread.sleep(20);
        }
        throw new IOException(cluster.name() + ": no node is a standby");
    }
}
