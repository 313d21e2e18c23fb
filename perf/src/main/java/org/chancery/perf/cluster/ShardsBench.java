package org.chancery.perf.cluster;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.faults.ChildJvms;
import org.chancery.perf.faults.MultiProcessCluster;
import org.chancery.perf.hosts.VirtualNetwork;

/**
 * {@code ./chancery bench shards [shards [seconds [rounds [delay [clients]]]]]}: grows three nodes to 8 shards under
 * load. Then runs business registrations in 1, 2, 4 and 8 shards: at full speed, and with one client per shard on a
 * slow network. One cluster is used throughout, so blocks alternate in equally warm JVMs.
 */
public final class ShardsBench {

    private ShardsBench() {}

    public static void run(int shards, int seconds, int rounds, int delay, int clients) throws Exception {
        List<Integer> counts =
                Stream.iterate(1, count -> count <= shards, count -> 2 * count).toList();
        BenchResources.runWith(resources -> measure(resources, counts, seconds, rounds, delay, clients));
    }

    private static void measure(
            BenchResources resources, List<Integer> counts, int seconds, int rounds, int delay, int clients)
            throws Exception {
        PrintStream out = System.out;
        Path directory = Files.createTempDirectory("shards");
        out.println(MachineInfo.describe(directory));
        BenchSystemLauncher launcher = new BenchSystemLauncher(
                directory,
                resources,
                Stream.concat(
                                ChildJvms.NODE_OPTIONS.stream(),
                                Stream.of("-D" + SyntheticDivisions.COUNT_PROPERTY + "=" + counts.getLast()))
                        .toList());
        VirtualNetwork network = resources.open(() -> new VirtualNetwork(MultiProcessCluster.NODES, directory));
        MultiProcessCluster cluster =
                resources.open(() -> MultiProcessCluster.launch(directory, network, launcher::command));
        BenchTarget system = new BenchTarget("the cluster", cluster.sockets(), cluster.pids());
        int totalClients = counts.getLast() * clients;
        new ShardGrowthProbe(cluster, system, out).run(counts);

        ShardScalingRunner runner = new ShardScalingRunner(cluster, system, seconds, rounds, out);
        runner.warmUp(totalClients);
        out.printf("%nwithout delay, %d clients in total, blocks of %d s%n", totalClients, seconds);
        runner.compare(counts, count -> totalClients);

        for (int node = 0; node < MultiProcessCluster.NODES; node++) {
            network.delay(node, delay / 2.0); // a packet is delayed on both the sender's and the receiver's link
        }
        out.printf("%n%d ms from node to node each way, clients for each shard: %d%n", delay, clients);
        runner.compare(counts, count -> count * clients);
        out.println(
                "medians and ranges over the rounds. Target with delay: 4 shards have 2.5 times the throughput of one");
    }
}
