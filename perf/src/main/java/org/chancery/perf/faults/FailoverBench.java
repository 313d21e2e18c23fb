package org.chancery.perf.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.Shards;
import org.chancery.perf.Spread;

/**
 * {@code ./chancery bench failover [kills]}: repeatedly kills the leader of three processes under load, and measures
 * how long a task completion on another node takes right afterwards.
 */
public final class FailoverBench {

    private static final String KILLS = "20";
    private static final int PEOPLE = 3;
    private static final int THINKING_MILLIS = 400;
    private static final Duration SETTLED = Duration.ofSeconds(2);

    private FailoverBench() {}

    /** Runs the benchmark. Exits with status 1 on any lost or duplicated change, or incorrect response. */
    public static void run(String[] arguments) throws Exception {
        int kills = Integer.parseInt(arguments.length > 0 ? arguments[0] : KILLS);
        Path folder = Files.createTempDirectory("failover");
        System.out.println("data and output in " + folder);
        List<Double> seconds;
        List<String> faults;
        Notebook notebook = new Notebook(folder.resolve("notebook"));
        try (VictimCluster cluster = VictimCluster.ready(folder, VictimCluster.victims(folder));
                ClusterPeople people =
                        new ClusterPeople(cluster, PEOPLE, THINKING_MILLIS, 1, new Requests(1), notebook)) {
            seconds = kill(cluster, kills, notebook);
            people.close();
            faults = new Aftermath(cluster, people, folder.resolve("notebook")).faults();
        }
        Spread spread =
                Spread.of(seconds.stream().mapToDouble(Double::doubleValue).toArray());
        System.out.printf(
                Locale.ROOT,
                "from a leader's kill to the next acknowledged completion: median %.1f s, worst %.1f s of %d%n",
                spread.median(),
                spread.max(),
                seconds.size());
        System.out.println(faults.size() + " faults");
        faults.forEach(System.out::println);
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private static List<Double> kill(VictimCluster cluster, int kills, Notebook notebook)
            throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            cluster.awaitAllReady();
            TimeUnit.MILLISECONDS.sleep(SETTLED.toMillis());
            int leader = cluster.awaitLeader(Shards.MAIN);
            int node = (leader + 1 + kill % (VictimCluster.NODES - 1)) % VictimCluster.NODES;
            notebook.asked(String.valueOf(kill));
            seconds.add(seconds(cluster, leader, node, kill));
            System.out.printf(Locale.ROOT, "kill %d: %.2f s%n", kill + 1, seconds.getLast());
            cluster.start(leader);
        }
        return seconds;
    }

    /**
     * Kills the leader and returns the seconds until a completion succeeds on another node, including retries.
     *
     * @param serial a unique serial number for the case that is submitted
     */
    public static double seconds(VictimCluster cluster, int leader, int node, long serial)
            throws IOException, InterruptedException {
        String task = cluster.insist(node, "task " + cluster.insist(node, "apply " + serial));
        long struck = System.nanoTime();
        cluster.kill(leader);
        cluster.order(node, "finish " + task);
        return (System.nanoTime() - struck) / 1e9;
    }
}
