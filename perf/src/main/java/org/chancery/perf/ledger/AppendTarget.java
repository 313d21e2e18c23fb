package org.chancery.perf.ledger;

import java.util.Locale;
import org.chancery.perf.LatencyHistogram;

/** A replicated store with three members and durable writes. */
interface AppendTarget {

    /**
     * Keeps this many writes outstanding for the given time.
     *
     * @return the statistics of the acknowledged writes
     * @throws IllegalStateException if a write is rejected
     */
    Block run(int outstanding, long nanos) throws InterruptedException;

    /** One block of measurement. */
    record Block(double perSecond, double medianMillis, double p99Millis) {

        static Block of(LatencyHistogram latencies, long nanos) {
            return new Block(latencies.count() * 1e9 / nanos, latencies.percentile(0.5), latencies.percentile(0.99));
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%8.0f /s, median %.1f ms, p99 %.1f ms", perSecond, medianMillis, p99Millis);
        }
    }
}
