package org.chancery.perf.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.Timing;

/**
 * {@code ./chancery bench failover [kills]}: repeatedly kills the leader of three processes under load, and measures
 * how long a task completion on another node takes right afterwards.
 */
public final class FailoverBench {
    private static final int CLIENTS = 3;
    private static final int THINK_MILLIS = 400;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private FailoverBench() {}

    /** @return the violations; empty if there are none */
    public static List<String> run(Path directory, int kills) throws Exception {
        List<Double> seconds;
        List<String> violations;
        ClientCallLog callLog = new ClientCallLog(directory.resolve("call-log"));
        try (MultiProcessCluster cluster = MultiProcessCluster.launch(directory, MultiProcessCluster.faultTestNodes());
                FaultTestWorkload clients =
                        new FaultTestWorkload(cluster, CLIENTS, THINK_MILLIS, 1, new RequestTracker(1), callLog)) {
            seconds = runKills(cluster, kills, callLog);
            clients.close();
            violations = new PostRunVerifier(cluster, clients, directory.resolve("call-log")).verify();
        }
        SampleSummary summary = SampleSummary.of(seconds);
        System.out.printf(
                "from a leader's kill to the next acknowledged completion: median %.1f s, worst %.1f s of %d%n",
                summary.median(), summary.max(), seconds.size());
        System.out.println(violations.size() + " violations");
        violations.forEach(System.out::println);
        return violations;
    }

    private static List<Double> runKills(MultiProcessCluster cluster, int kills, ClientCallLog callLog)
            throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            cluster.awaitAllReady();
            Thread.sleep(SETTLE_TIME.toMillis());
            int leader = cluster.awaitLeader(ShardRegistry.MAIN);
            int node = (leader + 1 + kill % (MultiProcessCluster.NODES - 1)) % MultiProcessCluster.NODES;
            callLog.recordRequested(String.valueOf(kill));
            seconds.add(measureFailover(cluster, leader, node, kill));
            System.out.printf("kill %d: %.2f s%n", kill + 1, seconds.getLast());
            cluster.start(leader);
        }
        return seconds;
    }

    /**
     * Kills the leader and returns the seconds until a completion succeeds on another node, including retries.
     *
     * @param serial a unique serial number for the case that is submitted
     */
    public static double measureFailover(MultiProcessCluster cluster, int leader, int node, long serial)
            throws IOException, InterruptedException {
        String task = cluster.sendWithRetry(node, "task " + cluster.sendWithRetry(node, "apply " + serial));
        long killedAt = System.nanoTime();
        cluster.kill(leader);
        cluster.execute(node, "finish " + task);
        return Timing.secondsSince(killedAt);
    }
}
