package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.faults.MultiProcessCluster;

/** Runs alternating blocks of load on the first 1, 2, 4 … shards of a cluster. Each client uses its shard's leader. */
record ShardScalingRunner(MultiProcessCluster cluster, BenchTarget system, int seconds, int rounds, PrintStream out) {

    /**
     * The measurements for one number of active shards.
     *
     * @param busyPercent the machine's CPU utilisation in each block
     * @param netCpuMillis the CPU milliseconds per transition, minus the inactive shards' share of the idle load
     */
    private record Row(int shards, ThroughputStats stats, List<Double> busyPercent, List<Double> netCpuMillis) {}

    /** Uses all shards, because only a node that leads one compiles the code for commands. */
    void warmUp(int clients) throws IOException, InterruptedException {
        new JitWarmUp(JitWarmUp.DEFAULT_MAX_DURATION, out)
                .run(
                        system,
                        () -> workload(cluster.shards().size(), clients)
                                .run(system, seconds, new ThroughputStats())
                                .perSecond());
    }

    /** @param clients maps the number of shards to the total number of clients */
    void compare(List<Integer> counts, IntFunction<Integer> clients) throws IOException, InterruptedException {
        double idleCpu = measureIdleCpu();
        out.printf("  idle nodes use %.0f %% of one CPU%n", 100 * idleCpu);
        List<Row> rows = counts.stream()
                .map(count -> new Row(count, new ThroughputStats(), new ArrayList<>(), new ArrayList<>()))
                .toList();
        for (int round = 0; round < rounds; round++) {
            out.printf(
                    "  round %d: the nodes lead %s%n",
                    round + 1,
                    IntStream.range(0, MultiProcessCluster.NODES)
                            .mapToObj(cluster::shardsLedBy)
                            .toList());
            for (Row row : round % 2 == 0 ? rows.reversed() : rows) {
                runBlock(row, clients.apply(row.shards()), idleCpu);
            }
        }
        print(rows);
    }

    private double measureIdleCpu() throws InterruptedException {
        TimeUnit.SECONDS.sleep(2); // let each node's integrity scan catch up
        double before = system.cpuSeconds();
        TimeUnit.SECONDS.sleep(seconds);
        return (system.cpuSeconds() - before) / seconds;
    }

    private ClientWorkload workload(int shards, int clients) throws IOException, InterruptedException {
        List<ClientWorkload.Assignment> assignments = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            int shard = client % shards;
            assignments.add(new ClientWorkload.Assignment(
                    cluster.awaitLeader(cluster.shards().get(shard)), SyntheticDivisions.forShard(shard)));
        }
        return new ClientWorkload(assignments);
    }

    private void runBlock(Row row, int clients, double idleCpu) throws IOException, InterruptedException {
        ClientWorkload workload = workload(row.shards(), clients);
        SystemCpuTime before = SystemCpuTime.now();
        long start = System.nanoTime();
        ThroughputStats.Block block = workload.run(system, seconds, row.stats());
        double idleShare = 1 - (double) row.shards() / cluster.shards().size();
        double idleMillis = idleShare * idleCpu * (System.nanoTime() - start) / 1e6;
        row.stats().add(block);
        row.busyPercent().add(SystemCpuTime.now().percentBusySince(before));
        row.netCpuMillis().add(block.cpuMillis() - idleMillis / block.total());
    }

    private void print(List<Row> rows) {
        String format = "%6s %22s %18s %7s %14s %14s %16s %26s %26s %18s%n";
        out.printf(
                format,
                "shards",
                "transitions/s",
                "÷ one",
                "busy %",
                "submit p50/p99",
                "claim p50/p99",
                "complete p50/p99",
                "CPU ms/transition",
                "without idle shards",
                "÷ one");
        Row baseline = rows.getFirst();
        for (Row row : rows) {
            out.printf(
                    format,
                    row.shards(),
                    row.stats().perSecond(),
                    row.stats().ratioTo(baseline.stats()),
                    Math.round(SampleSummary.of(row.busyPercent()).median()),
                    ThroughputStats.formatPercentiles(row.stats().latencies(ClientAction.SUBMIT)),
                    ThroughputStats.formatPercentiles(row.stats().latencies(ClientAction.CLAIM)),
                    ThroughputStats.formatPercentiles(row.stats().latencies(ClientAction.COMPLETE)),
                    row.stats().cpuMillis(),
                    SampleSummary.of(row.netCpuMillis()),
                    SampleSummary.ofRatios(row.netCpuMillis(), baseline.netCpuMillis()));
        }
    }
}
