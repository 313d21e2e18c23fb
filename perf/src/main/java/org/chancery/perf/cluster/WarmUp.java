package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;

/**
 * Runs unmeasured load until JIT compilation has mostly finished. This takes minutes for three nodes on two CPUs;
 * starting earlier would measure the compilers.
 *
 * @param seconds the length of a block
 * @param atMost the time after which warm-up ends regardless
 */
record WarmUp(int seconds, Duration atMost, PrintStream out) {

    /** The default limit per system. */
    static final Duration USUAL = Duration.ofMinutes(6);

    /** The share of time that a warm node may still spend compiling. */
    private static final double QUIET = 0.15;

    /** @return the number of transitions executed */
    long of(Side side, People people) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long made = 0;
        Tally.Block block;
        double compiling;
        do {
            double before = compiledSeconds(side);
            long from = System.nanoTime();
            block = people.work(side, seconds, new Tally());
            made += block.all();
            compiling = (compiledSeconds(side) - before) / ((System.nanoTime() - from) / 1e9);
        } while (compiling > QUIET && System.nanoTime() - begun < atMost.toNanos());
        out.printf(
                Locale.ROOT,
                "  %s was warmed up for %.0f s; at last %.1f transitions/s, and compilers at work %.0f %% of the time%n",
                side.name(),
                (System.nanoTime() - begun) / 1e9,
                block.perSecond(),
                100 * compiling);
        return made;
    }

    /** Returns the mean compilation time of the system's nodes. */
    private static double compiledSeconds(Side side) throws IOException {
        double millis = 0;
        for (int node = 0; node < side.lines().size(); node++) {
            millis += Long.parseLong(side.ask(node, "compiled"));
        }
        return millis / 1_000 / side.lines().size();
    }
}
