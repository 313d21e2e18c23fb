package org.chancery.perf.cluster;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;

/** The measurements of one system, block by block. */
final class ThroughputStats {

    private final List<Block> blocks = new ArrayList<>();
    private final Map<ClientAction, LatencyHistogram> latencies = new EnumMap<>(ClientAction.class);

    /**
     * One measurement block.
     *
     * @param inTime the transitions acknowledged within the block
     * @param seconds the block's length
     * @param total all transitions, including those that finished cases afterwards
     * @param cpuSeconds the system's CPU time for all transitions
     */
    record Block(long inTime, double seconds, long total, double cpuSeconds) {

        double perSecond() {
            return inTime / seconds;
        }

        /** Returns the CPU milliseconds per transition. */
        double cpuMillis() {
            return cpuSeconds * 1_000 / total;
        }
    }

    ThroughputStats() {
        for (ClientAction action : ClientAction.values()) {
            latencies.put(action, new LatencyHistogram());
        }
    }

    /** Returns the thread-safe latency histogram of an action. */
    LatencyHistogram latencies(ClientAction action) {
        return latencies.get(action);
    }

    void add(Block block) {
        blocks.add(block);
    }

    SampleSummary perSecond() {
        return SampleSummary.of(rates());
    }

    SampleSummary cpuMillis() {
        return SampleSummary.of(blocks.stream().mapToDouble(Block::cpuMillis).toArray());
    }

    /** Returns the ratio of this throughput to the other's, paired by round. */
    SampleSummary ratioTo(ThroughputStats other) {
        return SampleSummary.ofRatios(rates(), other.rates());
    }

    private List<Double> rates() {
        return blocks.stream().map(Block::perSecond).toList();
    }

    static String formatPercentiles(LatencyHistogram latencies) {
        return latencies.count() == 0
                ? "–"
                : String.format(Locale.ROOT, "%.0f / %.0f", latencies.percentile(0.5), latencies.percentile(0.99));
    }
}
