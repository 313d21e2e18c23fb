package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.Spread;
import org.chancery.perf.faults.Victims;
import org.chancery.testkit.Tool;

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
    private final Duration warming;
    private final List<String> settings;
    private final PrintStream out;

    /**
     * @param seconds the length of a block
     * @param warming the maximum warm-up per system
     * @param settings the JVM options for every engine
     */
    ClusterBench(int clients, int seconds, int rounds, Duration warming, List<String> settings, PrintStream out) {
        this.warming = warming;
        this.settings = settings;
        this.clients = clients;
        this.seconds = seconds;
        this.rounds = rounds;
        this.out = out;
    }

    /** Runs the benchmark. Exits with status 2 if this machine lacks a prerequisite. */
    public static void run(String[] arguments) throws Exception {
        List<Integer> size = Sizes.of("cluster [CLIENTS [SECONDS of a block [ROUNDS]]]", arguments, 8, 15, 5);
        if (!Tool.POSTGRESQL.isAvailable()) {
            System.err.println(
                    "bench cluster compares with PostgreSQL, whose server is not on this machine. Nothing was"
                            + " started; install your distribution's 'postgresql', version 15 or newer, and call it again.");
            System.exit(2);
        }
        ClusterBench bench =
                new ClusterBench(size.get(0), size.get(1), size.get(2), WarmUp.USUAL, List.of(), System.out);
        Belongings.during(belongings -> bench.compare(belongings).print(System.out));
    }

    /** Starts all systems, runs the workload against each in turn, and finally replays the cluster's ledger. */
    Comparison compare(Belongings belongings) throws Exception {
        Path folder = Files.createTempDirectory("chancery-bench");
        belongings.open(() -> () -> Victims.delete(folder));
        out.println(Machine.told(folder));
        Sides start = new Sides(folder, belongings, settings);
        List<Side> sides = List.of(
                start.cluster(),
                start.operaton("Operaton on PostgreSQL", 0),
                start.operaton("Operaton on PostgreSQL with " + REPLICAS + " replicas", REPLICAS));
        out.printf("%d clients, %d rounds of blocks of %d s in turn%n", clients, rounds, seconds);
        List<Tally> tallies = Stream.generate(Tally::new).limit(sides.size()).toList();
        People people = new People(clients);
        WarmUp warmUp = new WarmUp(seconds, warming, out);
        long executed = warmUp.of(sides.getFirst(), people);
        for (Side other : sides.subList(1, sides.size())) {
            warmUp.of(other, people);
        }
        for (int round = 1; round <= rounds; round++) {
            for (int turn = 0; turn < sides.size(); turn++) {
                int side = (round + turn) % sides.size();
                Tally.Block block = people.work(sides.get(side), seconds, tallies.get(side));
                tallies.get(side).add(block);
                executed += side == 0 ? block.all() : 0;
                out.printf(
                        Locale.ROOT,
                        "  round %d %-44s %7.1f transitions/s, %5.1f ms of a processor for each%n",
                        round,
                        sides.get(side).name(),
                        block.perSecond(),
                        block.processorMillis());
            }
        }
        return new Comparison(sides, tallies, replay(sides.getFirst(), executed));
    }

    /** @return transitions per second */
    private static Spread replay(Side cluster, long executed) throws IOException, InterruptedException {
        double[] rates = new double[REPLAYS];
        for (int i = 0; i < REPLAYS; i++) {
            rates[i] = executed / replaySeconds(cluster);
        }
        return Spread.of(rates);
    }

    /** Times a replay on the first node that is a standby, since leadership may move between replays. */
    private static double replaySeconds(Side cluster) throws IOException, InterruptedException {
        long end = System.nanoTime() + Side.PATIENCE.toNanos();
        for (int node = 0; System.nanoTime() < end; node++) {
            String answer = cluster.ask(node, "replay");
            if (!answer.equals(Replay.NO_STANDBY)) {
                return Double.parseDouble(answer);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        throw new IOException(cluster.name() + ": no node stands by");
    }
}
