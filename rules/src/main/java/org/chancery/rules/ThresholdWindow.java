package org.chancery.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoublePredicate;

/**
 * Evaluates one device's readings against a {@link AlertThreshold} in event time. Arrival order is irrelevant, and a
 * late reading counts while it still affects the current state. A breach starts when the window ending at each reading
 * of the last {@code debounce} reaches the raise threshold, with no gap longer than {@code silence}. It ends in the
 * same way.
 *
 * <p>Memory and evaluation cost are independent of the reading rate, because timestamps are rounded down to a pane. The
 * pane width is the shortest of 1, 5, 10, 15, 30 seconds and 1, 5, 15, 60 minutes for which 64 panes cover window plus
 * debounce. Adjacent panes never count as a gap. Values are rounded to four decimals and capped at one billion. Reads
 * no clock and is not thread-safe.
 */
public final class ThresholdWindow {

    private static final int[] PANE_SECONDS = {1, 5, 10, 15, 30, 60, 300, 900, 3_600};
    private static final int MAX_PANES = 64;

    /** Fixed-point scale; integer sums do not depend on the order of addition. */
    private static final double SCALE = 10_000;

    private static final double MAX_MAGNITUDE = 1e9;

    public enum Status {
        NORMAL,
        /** The latest window reaches the raise threshold, but the debounce time has not elapsed. */
        PENDING,
        BREACHED,
        /** No recent data. Ends a breach without implying recovery. */
        MISSING
    }

    private static final class Pane {
        final long at;
        long sum;
        long count;

        Pane(long at) {
            this.at = at;
        }
    }

    private final AlertThreshold threshold;
    private final long window;
    private final long debounce;
    private final long silence;
    private final long width;

    /** Oldest first. */
    private final List<Pane> panes = new ArrayList<>(4);

    private boolean breached;
    private long lastReadingAt = Long.MIN_VALUE;
    private double value = Double.NaN;

    public ThresholdWindow(AlertThreshold threshold) {
        this.threshold = threshold;
        this.window = threshold.window().toMillis();
        this.debounce = threshold.debounce().toMillis();
        this.silence = threshold.silence().toMillis();
        this.width = Arrays.stream(PANE_SECONDS)
                .mapToLong(seconds -> seconds * 1_000L)
                .filter(millis -> millis * MAX_PANES >= window + debounce)
                .findFirst()
                .orElseThrow();
    }

    /** Resumes a breach that a previous evaluator detected. The silence timeout restarts from now. */
    public void resume(Instant now) {
        breached = true;
        lastReadingAt = Math.max(lastReadingAt, now.toEpochMilli());
    }

    public void add(Instant at, double reading) {
        lastReadingAt = Math.max(lastReadingAt, at.toEpochMilli());
        long time = paneStart(at);
        int before = floorIndex(time);
        if (before < 0 || panes.get(before).at != time) {
            panes.add(++before, new Pane(time));
        }
        Pane pane = panes.get(before);
        pane.sum += Math.round(Math.clamp(reading, -MAX_MAGNITUDE, MAX_MAGNITUDE) * SCALE);
        pane.count++;
        evictOldPanes();
    }

    private void evictOldPanes() {
        int first = floorIndex(panes.getLast().at - debounce);
        if (first >= 0) {
            long cutoff = panes.get(first).at - window;
            while (panes.getFirst().at <= cutoff) {
                panes.removeFirst();
            }
        }
    }

    /** @param now must not be earlier than in the previous call */
    public Status evaluate(Instant now) {
        boolean total = threshold.measure() == AlertThreshold.Aggregation.TOTAL;
        if (!total && lastReadingAt < now.toEpochMilli() - silence) {
            breached = false;
            return Status.MISSING;
        }
        if (!total && panes.isEmpty()) {
            return Status.BREACHED; // the breach was resumed; otherwise the status would be MISSING
        }
        long newest = panes.isEmpty() ? Long.MIN_VALUE : panes.getLast().at;
        long end = total ? Math.max(newest, paneStart(now)) : newest;
        value = aggregate(end);
        breached = breached ? !hasLasted(threshold::clears, end) : hasLasted(threshold::raises, end);
        return breached ? Status.BREACHED : threshold.raises(value) ? Status.PENDING : Status.NORMAL;
    }

    /** Returns the aggregate of the last evaluated window, or NaN if there is none yet. */
    public double value() {
        return value;
    }

    private boolean hasLasted(DoublePredicate condition, long end) {
        if (!condition.test(value)) {
            return false;
        }
        boolean total = threshold.measure() == AlertThreshold.Aggregation.TOTAL;
        long since = end - debounce;
        long later = end;
        for (Pane pane : panes.reversed()) {
            if (total && pane.at <= since) {
                break;
            }
            if (!total && later - pane.at > Math.max(silence, width) || !condition.test(aggregate(pane.at))) {
                return false;
            }
            if (pane.at <= since) {
                return true;
            }
            later = pane.at;
        }
        return total && condition.test(aggregate(since));
    }

    private double aggregate(long end) {
        long sum = 0;
        long count = 0;
        for (int i = floorIndex(end); i >= 0 && panes.get(i).at > end - window; i--) {
            sum += panes.get(i).sum;
            count += panes.get(i).count;
        }
        return sum / (threshold.measure() == AlertThreshold.Aggregation.TOTAL ? SCALE : SCALE * count);
    }

    /** Returns the index of the last pane at or before the time, or -1 if all are later. */
    private int floorIndex(long time) {
        int index = panes.size() - 1;
        while (index >= 0 && panes.get(index).at > time) {
            index--;
        }
        return index;
    }

    private long paneStart(Instant at) {
        return Math.floorDiv(at.toEpochMilli(), width) * width;
    }
}
