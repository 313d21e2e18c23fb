package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.chancery.perf.Timing;

/**
 * Runs unmeasured load until JIT compilation has mostly finished. This takes minutes for three nodes on two CPUs;
 * starting earlier would measure the compilers.
 *
 * @param maxDuration the time after which warm-up ends regardless
 */
record JitWarmUp(Duration maxDuration, PrintStream out) {

    /** The default limit per system. */
    static final Duration DEFAULT_MAX_DURATION = Duration.ofMinutes(10);

    /** The share of time that a warm node may still spend compiling. */
    private static final double MAX_COMPILING_SHARE = 0.15;

    /** The factor by which a block of a steady system may still exceed all earlier ones. */
    private static final double MAX_GAIN = 1.03;

    /** Runs one block of load. */
    @FunctionalInterface
    interface Load {

        /** @return the throughput per second */
        double run() throws IOException, InterruptedException;
    }

    /** Runs blocks until the system compiles little and its throughput has stopped rising. */
    void run(BenchTarget system, Load load) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Long> rates = new ArrayList<>();
        double best = 0;
        boolean steady;
        do {
            double before = compilationSeconds(system);
            long from = System.nanoTime();
            double rate = load.run();
            double compiling = (compilationSeconds(system) - before) / Timing.secondsSince(from);
            steady = compiling <= MAX_COMPILING_SHARE && rate <= best * MAX_GAIN;
            best = Math.max(best, rate);
            rates.add(Math.round(rate));
        } while (!steady && System.nanoTime() - start < maxDuration.toNanos());
        out.printf(
                "  %s is %s after %.0f s of warm-up: %s per second%n",
                system.name(), steady ? "steady" : "not steady", Timing.secondsSince(start), rates);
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
