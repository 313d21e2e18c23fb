package org.chancery.perf.cluster;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;

/**
 * The result of a cluster benchmark.
 *
 * @param systems the cluster first, then standalone Operaton on a single server
 * @param stats the statistics of each system, in the same order
 * @param replayRate the transitions per second replayed into an empty database
 */
record ClusterBenchResult(List<BenchTarget> systems, List<ThroughputStats> stats, SampleSummary replayRate) {

    /** The target ratios of the cluster's throughput to that of each other system. */
    private static final List<Double> TARGET_RATIOS = List.of(0.5, 1.0);

    private static final double REPLAY_TARGET = 5;

    /** Returns how many times faster the ledger is replayed than it was written. */
    double replayToExecutionRatio() {
        return replayRate.median() / stats.getFirst().perSecond().median();
    }

    /**
     * Compares replay with standalone Operaton, which has all CPUs to itself; three nodes that share them execute
     * slowly.
     */
    double replayToOperatonRatio() {
        return replayRate.median() / stats.get(1).perSecond().median();
    }

    void print(PrintStream out) {
        out.printf("%n%-44s %22s", "", "transitions/s");
        Stream.of(ClientAction.values()).forEach(action -> out.printf(" %15s", action.wireName()));
        out.printf(" %26s%n", "CPU ms/transition");
        for (int i = 0; i < systems.size(); i++) {
            ThroughputStats systemStats = stats.get(i);
            out.printf(
                    "%-44s %22s%s %26s%n",
                    systems.get(i).name(),
                    systemStats.perSecond(),
                    Stream.of(ClientAction.values())
                            .map(action -> " %15s".formatted(formatPercentiles(systemStats.latencies(action))))
                            .collect(Collectors.joining()),
                    systemStats.cpuMillis());
        }
        out.println("medians and ranges over the rounds; for actions, p50 / p99 in ms");
        for (int i = 1; i < systems.size(); i++) {
            out.printf(
                    "%s ÷ %s, round by round: %s; the target is %s%n",
                    systems.getFirst().name(),
                    systems.get(i).name(),
                    stats.getFirst().ratioTo(stats.get(i)),
                    TARGET_RATIOS.get(i - 1));
        }
        out.printf(
                "a node without a database replays %s transitions/s, %.1f times as fast as the cluster executed them; the"
                        + " target is %.0f%n",
                replayRate, replayToExecutionRatio(), REPLAY_TARGET);
        out.printf("replay ÷ execution by %s: %.1f%n", systems.get(1).name(), replayToOperatonRatio());
    }

    static String formatPercentiles(LatencyHistogram latencies) {
        return latencies.count() == 0
                ? "–"
                : String.format(Locale.ROOT, "%.0f / %.0f", latencies.percentile(0.5), latencies.percentile(0.99));
    }
}
