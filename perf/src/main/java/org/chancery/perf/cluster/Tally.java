package org.chancery.perf.cluster;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.chancery.perf.Latencies;
import org.chancery.perf.Spread;

/** The measurements of one system, block by block. */
final class Tally {

    private final List<Block> blocks = new ArrayList<>();
    private final Map<Act, Latencies> latencies = new EnumMap<>(Act.class);

    /**
     * One measurement block.
     *
     * @param inTime the transitions acknowledged within the block
     * @param seconds the block's length
     * @param all all transitions, including those that finished cases afterwards
     * @param processorSeconds the system's CPU time for all transitions
     */
    record Block(long inTime, double seconds, long all, double processorSeconds) {

        double perSecond() {
            return inTime / seconds;
        }

        /** Returns the CPU milliseconds per transition. */
        double processorMillis() {
            return processorSeconds * 1_000 / all;
        }
    }

    Tally() {
        for (Act act : Act.values()) {
            latencies.put(act, new Latencies());
        }
    }

    /** Returns the thread-safe latency histogram of an action. */
    Latencies latencies(Act act) {
        return latencies.get(act);
    }

    void add(Block block) {
        blocks.add(block);
    }

    Spread perSecond() {
        return Spread.of(blocks.stream().mapToDouble(Block::perSecond).toArray());
    }

    Spread processorMillis() {
        return Spread.of(blocks.stream().mapToDouble(Block::processorMillis).toArray());
    }

    /** Returns the ratio of this throughput to the other's, paired by round. */
    Spread rateAgainst(Tally other) {
        double[] ratios = new double[blocks.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = blocks.get(i).perSecond() / other.blocks.get(i).perSecond();
        }
        return Spread.of(ratios);
    }
}
