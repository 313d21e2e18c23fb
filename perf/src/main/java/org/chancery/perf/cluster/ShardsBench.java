package org.chancery.perf.cluster;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.faults.VictimCluster;
import org.chancery.perf.hosts.TestHosts;
import org.chancery.perf.hosts.TestNetwork;

/**
 * {@code ./chancery bench shards [shards [seconds [rounds [delay [clients]]]]]}: grows three nodes to 8 shards under
 * load. Then runs business registrations in 1, 2, 4 and 8 shards: at full speed, and with one client per shard on a
 * slow network. One cluster is used throughout, so blocks alternate in equally warm JVMs.
 */
public final class ShardsBench {

    /** Kept short, because all warm-up cases go to one shard, whose rows every node then scans throughout the run. */
    private static final Duration WARMING = Duration.ofMinutes(1);

    private ShardsBench() {}

    /** Runs the benchmark. Exits with status 2 if this machine lacks a prerequisite. */
    public static void run(String[] arguments) throws Exception {
        List<Integer> size = Sizes.of(
                "shards [SHARDS [SECONDS of a block [ROUNDS [DELAY in ms [CLIENTS of a shard]]]]]",
                arguments,
                8,
                15,
                4,
                25,
                1);
        TestHosts.lack().ifPresent(lack -> {
            System.err.println("bench shards needs a network that it can delay: " + lack + ". Nothing was started.");
            System.exit(2);
        });
        List<Integer> counts = Stream.iterate(1, count -> count <= size.get(0), count -> 2 * count)
                .toList();
        Belongings.during(
                belongings -> measure(belongings, counts, size.get(1), size.get(2), size.get(3), size.get(4)));
    }

    private static void measure(
            Belongings belongings, List<Integer> counts, int seconds, int rounds, int delay, int clients)
            throws Exception {
        PrintStream out = System.out;
        Path folder = Files.createTempDirectory("shards");
        out.println(Machine.told(folder));
        Sides sides = new Sides(folder, belongings, List.of("-D" + Divisions.COUNT + "=" + counts.getLast()));
        TestNetwork network = belongings.open(() -> new TestNetwork(VictimCluster.NODES, folder));
        VictimCluster cluster = belongings.open(() -> VictimCluster.ready(folder, network, sides::command));
        Side side = new Side("the cluster", cluster.lines(), cluster.pids());
        int all = counts.getLast() * clients;
        new WarmUp(seconds, WARMING, out).of(side, new People(all));
        new ShardGrowth(cluster, side, out).through(counts);

        ShardRounds blocks = new ShardRounds(cluster, side, seconds, rounds, out);
        out.printf("%nwithout delay, %d clients in all, blocks of %d s%n", all, seconds);
        blocks.compare(counts, count -> all);

        for (int node = 0; node < VictimCluster.NODES; node++) {
            network.delay(node, delay / 2.0); // a packet is delayed on both the sender's and the receiver's link
        }
        out.printf("%n%d ms from node to node each way, clients for each shard: %d%n", delay, clients);
        blocks.compare(counts, count -> count * clients);
        out.println("medians with their range over the rounds. The aims with delay: 4 shards do 3 times what one does"
                + " while processors are free, at no more than 1.1 times its processor time for a transition");
    }
}
