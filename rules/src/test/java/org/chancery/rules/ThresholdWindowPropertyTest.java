package org.chancery.rules;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.rules.ThresholdWindow.Status.BREACHED;
import static org.chancery.rules.ThresholdWindow.Status.MISSING;
import static org.chancery.rules.ThresholdWindow.Status.NORMAL;
import static org.chancery.rules.ThresholdWindow.Status.PENDING;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import org.chancery.rules.AlertThreshold.Aggregation;
import org.chancery.rules.ThresholdWindow.Status;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests windows with examples, and against a reference that stores all readings and recomputes the result. */
class ThresholdWindowPropertyTest {

    private static final long SEED = TestSeed.get();
    private static final AlertThreshold JAM =
            new AlertThreshold(Aggregation.MEAN, 35, 20, ofSeconds(60), ofSeconds(120), ofSeconds(300));

    private record Sample(long at, int value) {}

    @Test
    void breachMustLastAndEndsOnlyBelowTheOtherThreshold() {
        assertThat(statusPerMinute(JAM, 10, 90, 90, 10)).containsExactly(NORMAL, PENDING, PENDING, NORMAL);
        assertThat(statusPerMinute(JAM, 35, 35, 35, 21, 21, 21, 20, 20, 20))
                .containsExactly(PENDING, PENDING, BREACHED, BREACHED, BREACHED, BREACHED, BREACHED, BREACHED, NORMAL);
    }

    @Test
    void lowValuesBreachWhereTheyClearAbove() {
        AlertThreshold slow = new AlertThreshold(Aggregation.MEAN, 10, 25, ofSeconds(60), ofSeconds(0), ofSeconds(300));
        assertThat(statusPerMinute(slow, 40, 10, 24, 25)).containsExactly(NORMAL, BREACHED, BREACHED, NORMAL);
    }

    @Test
    void dailyMeanBreachesEvenIfPanesAreWiderThanTheSilenceLimit() {
        ThresholdWindow window = new ThresholdWindow(
                new AlertThreshold(Aggregation.MEAN, 75, 50, ofSeconds(86_400), ofSeconds(1_500), ofSeconds(1_800)));
        IntStream.range(0, 180).forEach(minute -> window.add(at(60L * minute), 200));
        assertThat(window.evaluate(at(60 * 180))).isEqualTo(BREACHED);
    }

    @Test
    void silenceIsNeitherBreachNorRecoveryAndDoesNotCountAsLasting() {
        ThresholdWindow window = new ThresholdWindow(JAM);
        window.resume(at(0));
        assertThat(window.evaluate(at(300))).isEqualTo(BREACHED);
        assertThat(window.evaluate(at(301))).isEqualTo(MISSING);
        window.add(at(400), 90);
        window.add(at(800), 90);
        assertThat(window.evaluate(at(800))).isEqualTo(PENDING);
        window.add(at(600), 90);
        assertThat(window.evaluate(at(801))).as("a late reading closes the gap").isEqualTo(BREACHED);
    }

    @Test
    void thresholdsThatCouldNeverClearAreRejected() {
        assertThatThrownBy(() -> new AlertThreshold(Aggregation.MEAN, 5, 5, ofSeconds(1), ofSeconds(0), ofSeconds(1)))
                .hasMessageContaining("different");
        assertThatThrownBy(() -> new AlertThreshold(Aggregation.TOTAL, 3, -1, ofSeconds(1), ofSeconds(0), ofSeconds(1)))
                .hasMessageContaining("zero");
    }

    @Test
    void matchesTheReferenceImplementationInAnyOrder() {
        Random random = new Random(SEED);
        Set<Status> seen = EnumSet.noneOf(Status.class);
        for (int run = 0; run < 300; run++) {
            AlertThreshold threshold = randomThreshold(random);
            ThresholdWindow window = new ThresholdWindow(threshold);
            List<Sample> all = new ArrayList<>();
            Status expected = NORMAL;
            long now = 1_000;
            int level = 0;
            for (int step = 0; step < 60; step++) {
                now += random.nextInt(20) == 0 ? 60 : random.nextInt(8);
                level = random.nextInt(8) == 0 ? random.nextInt(10) : level;
                List<Sample> batch = new ArrayList<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    long late = random.nextInt(3) == 0 ? random.nextInt(100) : 0;
                    batch.add(new Sample(now - late, level + random.nextInt(2)));
                }
                all.addAll(batch);
                Collections.shuffle(batch, random);
                batch.forEach(sample -> window.add(at(sample.at()), sample.value()));
                expected = referenceStatus(threshold, all, now, expected == BREACHED);
                assertThat(window.evaluate(at(now)))
                        .as("seed %d, run %d, step %d", SEED, run, step)
                        .isEqualTo(expected);
                seen.add(expected);
            }
        }
        assertThat(seen).containsExactly(Status.values());
    }

    /** Returns a threshold whose window is short enough for one-second panes. */
    private static AlertThreshold randomThreshold(Random random) {
        boolean total = random.nextBoolean();
        boolean low = !total && random.nextBoolean();
        return new AlertThreshold(
                total ? Aggregation.TOTAL : Aggregation.MEAN,
                total ? 25 : low ? 3 : 6,
                total ? 5 : low ? 6 : 3,
                ofSeconds(1 + random.nextInt(32)),
                ofSeconds(random.nextInt(32)),
                ofSeconds(1 + random.nextInt(40)));
    }

    private static Status referenceStatus(AlertThreshold threshold, List<Sample> all, long now, boolean breached) {
        boolean total = threshold.measure() == Aggregation.TOTAL;
        long silence = threshold.silence().toSeconds();
        TreeSet<Long> times = new TreeSet<>(all.stream().map(Sample::at).toList());
        if (!total && (times.isEmpty() || now - times.last() > silence)) {
            return MISSING;
        }
        long end = total ? now : times.last();
        long since = end - threshold.debounce().toSeconds();
        if (total) {
            times.addAll(List.of(since, end));
        }
        DoublePredicate changes = breached ? threshold::clears : threshold::raises;
        boolean changed = times.floor(since) != null
                && times.tailSet(times.floor(since)).stream()
                        .allMatch(time -> changes.test(aggregate(threshold, all, time))
                                && (total || time == end || times.higher(time) - time <= silence));
        return breached != changed ? BREACHED : threshold.raises(aggregate(threshold, all, end)) ? PENDING : NORMAL;
    }

    private static double aggregate(AlertThreshold threshold, List<Sample> all, long end) {
        var values = all.stream()
                .filter(one ->
                        one.at() <= end && one.at() > end - threshold.window().toSeconds())
                .mapToInt(Sample::value)
                .summaryStatistics();
        return threshold.measure() == Aggregation.TOTAL ? values.getSum() : values.getAverage();
    }

    private static List<Status> statusPerMinute(AlertThreshold threshold, double... values) {
        ThresholdWindow window = new ThresholdWindow(threshold);
        return IntStream.range(0, values.length)
                .mapToObj(minute -> {
                    window.add(at(60L * minute), values[minute]);
                    return window.evaluate(at(60L * minute));
                })
                .toList();
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
