package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.MultiProcessCluster;

/** Adds shards under load, and reports a node's idle memory use at each shard count. */
record ShardGrowthProbe(MultiProcessCluster cluster, BenchTarget system, PrintStream out) {

    private static final int CLIENTS = 3;

    /** Averages per node, in megabytes: the heap after a full collection, and the resident set. */
    private record Memory(double heap, double resident) {}

    /** @param counts the shard counts, ascending from 1 */
    void run(List<Integer> counts) throws Exception {
        Memory first = measureMemory();
        out.printf("1 shard: a node has %.0f MB of heap in use, %.0f MB resident%n", first.heap(), first.resident());
        for (int count : counts.subList(1, counts.size())) {
            grow(count);
            Memory now = measureMemory();
            out.printf(
                    "%d shards: a node has %.0f MB of heap in use, %.0f MB resident; for each further shard %.0f and %.0f MB%n",
                    count,
                    now.heap(),
                    now.resident(),
                    (now.heap() - first.heap()) / (count - 1),
                    (now.resident() - first.resident()) / (count - 1));
        }
    }

    private void grow(int count) throws Exception {
        FutureTask<Double> adding = new FutureTask<>(() -> addShards(count));
        Thread.ofPlatform().daemon().name("adding-shards").start(adding);
        ThroughputStats stats = new ThroughputStats();
        long done = 0;
        do {
            done += new ClientWorkload(CLIENTS).run(system, 2, stats).total();
        } while (!adding.isDone());
        out.printf("grown to %d shards in %.1f s, while clients made %d transitions%n", count, adding.get(), done);
        List<ClientWorkload.Assignment> assignments = IntStream.range(0, count)
                .mapToObj(shard -> new ClientWorkload.Assignment(shard, SyntheticDivisions.forShard(shard)))
                .toList();
        new ClientWorkload(assignments).run(system, 1, stats); // an engine reads its models when they are first used
    }

    /** @return the seconds until every new shard has accepted its first case */
    private double addShards(int count) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (int shard = cluster.shards().size(); shard < count; shard++) {
            cluster.addShard("s" + shard, SyntheticDivisions.forShard(shard));
            String number = system.send(
                    0, "submit 0 " + ClientWorkload.nextSerial() + " " + SyntheticDivisions.forShard(shard));
            if (!number.endsWith("-S" + shard)) {
                throw new IOException(number + " was not started in shard s" + shard + "; nothing would be measured");
            }
        }
        return Timing.secondsSince(start);
    }

    private Memory measureMemory() throws IOException {
        double heap = 0;
        double resident = 0;
        for (int node = 0; node < MultiProcessCluster.NODES; node++) {
            heap += Long.parseLong(system.send(node, "heap")) / 1e6;
            String status = Files.readString(Path.of("/proc/" + cluster.pids().get(node) + "/status"));
            resident += Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1")) * 1_024 / 1e6;
        }
        return new Memory(heap / MultiProcessCluster.NODES, resident / MultiProcessCluster.NODES);
    }
}
