package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.chancery.perf.Spread;
import org.chancery.perf.faults.VictimCluster;

/** Runs alternating blocks of load on the first 1, 2, 4 … shards of a cluster. Each client uses its shard's leader. */
record ShardRounds(VictimCluster cluster, Side side, int seconds, int rounds, PrintStream out) {

    /**
     * The measurements for one number of active shards.
     *
     * @param busy the machine's CPU utilisation in each block
     * @param net the CPU milliseconds per transition, minus the inactive shards' share of the idle load
     */
    private record Row(int shards, Tally tally, double[] busy, double[] net) {}

    /** @param clients maps the number of shards to the total number of clients */
    void compare(List<Integer> counts, IntFunction<Integer> clients) throws IOException, InterruptedException {
        double rest = atRest();
        out.printf(Locale.ROOT, "  at rest the nodes take %.0f %% of one processor%n", 100 * rest);
        List<Row> rows = counts.stream()
                .map(count -> new Row(count, new Tally(), new double[rounds], new double[rounds]))
                .toList();
        for (int round = 0; round < rounds; round++) {
            out.printf(
                    "  round %d: the nodes lead %s%n",
                    round + 1,
                    IntStream.range(0, VictimCluster.NODES)
                            .mapToObj(cluster::ledBy)
                            .toList());
            for (Row row : round % 2 == 0 ? rows.reversed() : rows) {
                block(row, round, clients.apply(row.shards()), rest);
            }
        }
        print(rows);
    }

    private double atRest() throws InterruptedException {
        TimeUnit.SECONDS.sleep(2); // let each node's integrity scan catch up
        double before = side.processorSeconds();
        TimeUnit.SECONDS.sleep(seconds);
        return (side.processorSeconds() - before) / seconds;
    }

    private void block(Row row, int round, int clients, double rest) throws IOException, InterruptedException {
        List<People.Seat> seats = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            int shard = client % row.shards();
            seats.add(new People.Seat(cluster.awaitLeader(cluster.shards().get(shard)), Divisions.of(shard)));
        }
        MachineTime before = MachineTime.now();
        long begun = System.nanoTime();
        Tally.Block block = new People(seats).work(side, seconds, row.tally());
        double idleShare = 1 - (double) row.shards() / cluster.shards().size();
        double idleMillis = idleShare * rest * (System.nanoTime() - begun) / 1e6;
        row.tally().add(block);
        row.busy()[round] = MachineTime.now().percentBusySince(before);
        row.net()[round] = block.processorMillis() - idleMillis / block.all();
    }

    private void print(List<Row> rows) {
        String line = "%6s %22s %18s %7s %14s %26s %26s %18s%n";
        out.printf(
                line,
                "shards",
                "transitions/s",
                "÷ one",
                "busy %",
                "claim p50/p99",
                "processor ms/transition",
                "without idle shards",
                "÷ one");
        Row one = rows.getFirst();
        for (Row row : rows) {
            out.printf(
                    line,
                    row.shards(),
                    row.tally().perSecond(),
                    row.tally().rateAgainst(one.tally()),
                    Math.round(Spread.of(row.busy()).median()),
                    Comparison.millis(row.tally().latencies(Act.CLAIM)),
                    row.tally().processorMillis(),
                    Spread.of(row.net()),
                    Spread.of(IntStream.range(0, rounds)
                            .mapToDouble(round -> row.net()[round] / one.net()[round])
                            .toArray()));
        }
    }
}
