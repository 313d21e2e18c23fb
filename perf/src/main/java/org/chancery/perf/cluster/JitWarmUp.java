package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import org.chancery.perf.Timing;

/**
 * Runs unmeasured load until JIT compilation has mostly finished. This takes minutes for three nodes on two CPUs;
 * starting earlier would measure the compilers.
 *
 * @param seconds the length of a block
 * @param maxDuration the time after which warm-up ends regardless
 */
record JitWarmUp(int seconds, Duration maxDuration, PrintStream out) {

    /** The default limit per system. */
    static final Duration DEFAULT_MAX_DURATION = Duration.ofMinutes(6);

    /** The share of time that a warm node may still spend compiling. */
    private static final double MAX_COMPILING_SHARE = 0.15;

    /** @return the number of transitions executed */
    long run(BenchTarget system, ClientWorkload workload) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long transitions = 0;
        ThroughputStats.Block block;
        double compiling;
        do {
            double before = compilationSeconds(system);
            long from = System.nanoTime();
            block = workload.run(system, seconds, new ThroughputStats());
            transitions += block.total();
            compiling = (compilationSeconds(system) - before) / Timing.secondsSince(from);
        } while (compiling > MAX_COMPILING_SHARE && System.nanoTime() - start < maxDuration.toNanos());
        out.printf(
                "  %s was warmed up for %.0f s; last block %.1f transitions/s, JIT compiling %.0f %% of the time%n",
                system.name(), Timing.secondsSince(start), block.perSecond(), 100 * compiling);
        return transitions;
    }

    /** Returns the mean compilation time of the system's nodes. */
    private static double compilationSeconds(BenchTarget system) throws IOException {
        double millis = 0;
        for (int node = 0; node < system.sockets().size(); node++) {
            millis += Long.parseLong(system.send(node, "compiled"));
        }
        return millis / 1_000 / system.sockets().size();
    }
}
