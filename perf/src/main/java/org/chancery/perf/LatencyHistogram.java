package org.chancery.perf;

import java.util.concurrent.atomic.AtomicLongArray;

/** A latency histogram with eight buckets per power of two. Percentiles are accurate to about an eighth. */
public final class LatencyHistogram {

    private static final int BUCKETS_PER_POWER = 8;
    private static final int POWERS = 40;

    private final AtomicLongArray buckets = new AtomicLongArray(BUCKETS_PER_POWER * POWERS);

    public void record(long nanos) {
        long value = Math.max(BUCKETS_PER_POWER, nanos);
        int power = 63 - Long.numberOfLeadingZeros(value);
        int eighth = (int) (value >>> power - 3 & BUCKETS_PER_POWER - 1);
        buckets.incrementAndGet(Math.min((power - 3) * BUCKETS_PER_POWER + eighth, buckets.length() - 1));
    }

    public long count() {
        long count = 0;
        for (int i = 0; i < buckets.length(); i++) {
            count += buckets.get(i);
        }
        return count;
    }

    /** Returns the upper bound of the percentile's bucket in milliseconds, or 0 if the histogram is empty. */
    public double percentile(double quantile) {
        long rank = Math.max(1, (long) Math.ceil(quantile * count()));
        long seen = 0;
        for (int i = 0; i < buckets.length(); i++) {
            seen += buckets.get(i);
            if (seen >= rank) {
                return (double) (BUCKETS_PER_POWER + i % BUCKETS_PER_POWER + 1) * (1L << i / BUCKETS_PER_POWER) / 1e6;
            }
        }
        return 0;
    }
}
