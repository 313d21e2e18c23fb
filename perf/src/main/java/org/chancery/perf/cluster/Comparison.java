package org.chancery.perf.cluster;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.perf.Latencies;
import org.chancery.perf.Spread;

/**
 * The result of a cluster benchmark.
 *
 * @param sides the cluster first, then standalone Operaton on a single server
 * @param tallies the statistics of each system, in the same order
 * @param replayed the transitions per second replayed into an empty database
 */
record Comparison(List<Side> sides, List<Tally> tallies, Spread replayed) {

    /** The target ratios of the cluster's throughput to that of each other system. */
    private static final List<Double> AIMS = List.of(0.5, 1.0);

    private static final double REPLAY_AIM = 5;

    /** Returns how many times faster the ledger is replayed than it was written. */
    double replayAgainstExecution() {
        return replayed.median() / tallies.getFirst().perSecond().median();
    }

    /**
     * Compares replay with standalone Operaton, which has all CPUs to itself; three nodes that share them execute
     * slowly.
     */
    double replayAgainstOperaton() {
        return replayed.median() / tallies.get(1).perSecond().median();
    }

    void print(PrintStream out) {
        out.printf("%n%-44s %22s", "", "transitions/s");
        Stream.of(Act.values()).forEach(act -> out.printf(" %15s", act.word()));
        out.printf(" %26s%n", "processor ms/transition");
        for (int i = 0; i < sides.size(); i++) {
            Tally tally = tallies.get(i);
            out.printf(
                    "%-44s %22s%s %26s%n",
                    sides.get(i).name(),
                    tally.perSecond(),
                    Stream.of(Act.values())
                            .map(act -> " %15s".formatted(millis(tally.latencies(act))))
                            .collect(Collectors.joining()),
                    tally.processorMillis());
        }
        out.println("medians with their range over the rounds; of acts, median / 99 % within, in ms");
        for (int i = 1; i < sides.size(); i++) {
            out.printf(
                    "%s ÷ %s, round by round: %s; the aim is %s%n",
                    sides.getFirst().name(),
                    sides.get(i).name(),
                    tallies.getFirst().rateAgainst(tallies.get(i)),
                    AIMS.get(i - 1));
        }
        out.printf(
                Locale.ROOT,
                "a node without a database replays %s transitions/s, %.1f times as fast as the cluster executed them; the"
                        + " aim is %.0f%n",
                replayed,
                replayAgainstExecution(),
                REPLAY_AIM);
        out.printf(Locale.ROOT, "replay ÷ execution by %s: %.1f%n", sides.get(1).name(), replayAgainstOperaton());
    }

    static String millis(Latencies latencies) {
        return latencies.count() == 0
                ? "–"
                : String.format(Locale.ROOT, "%.0f / %.0f", latencies.percentile(0.5), latencies.percentile(0.99));
    }
}
