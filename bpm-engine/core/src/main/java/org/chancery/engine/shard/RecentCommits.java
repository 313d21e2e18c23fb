package org.chancery.engine.shard;

import java.util.Arrays;
import org.chancery.engine.api.node.CommitTiming;

/** The outcomes of the last 10,000 commits that this node has attempted since it started, in any shard. Thread-safe. */
public final class RecentCommits {

    private static final int CAPACITY = 10_000;
    private static final long REJECTED = -1;

    /**
     * @param count includes the rejected commits
     * @param p99Millis the 99th percentile of the others' latency, by nearest rank; 0 if there are none
     */
    public record Summary(long count, long rejected, long p99Millis) {}

    /** A ring buffer of latencies. */
    private final long[] millis = new long[CAPACITY];

    private long total;

    public synchronized void add(CommitTiming commit) {
        millis[(int) (total++ % CAPACITY)] =
                commit.errorCode().isPresent() ? REJECTED : commit.total().toMillis();
    }

    public Summary summarize() {
        long[] all = snapshot();
        long[] committed =
                Arrays.stream(all).filter(time -> time != REJECTED).sorted().toArray();
        long p99 = committed.length == 0 ? 0 : committed[Math.ceilDiv(committed.length * 99, 100) - 1];
        return new Summary(all.length, all.length - committed.length, p99);
    }

    private synchronized long[] snapshot() {
        return Arrays.copyOf(millis, (int) Math.min(total, CAPACITY));
    }
}
