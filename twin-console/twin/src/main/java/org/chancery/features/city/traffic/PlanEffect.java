package org.chancery.features.city.traffic;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.chancery.features.city.traffic.TrafficHistory.RoadTraffic;
import org.chancery.features.city.twin.ReadingWindow;

/**
 * A plan's measured effect: its periods against comparable periods without any plan. Those have the same hours, the same
 * kind of day and about as much traffic. Times are the seconds that a vehicle spends on a road with a detector.
 *
 * @param comparable the number of periods without a plan
 * @param margin half the width of the 95% confidence interval of the difference, from Student's t-test
 * @param complete false if a road has readings only without the plan. It may be jammed, so no gain is proven.
 */
public record PlanEffect(double without, double with, int comparable, double margin, boolean complete) {

    /** The name under which a case publishes such an effect. */
    public static final String METRIC = "roadTime";

    private static final Duration LOOKBACK = Duration.ofDays(28);
    private static final int MIN_COMPARABLE = 3;

    /** Earlier periods are left out, so that they do not hide harm that begins later. */
    private static final int MAX_PERIODS = 10;

    /** A day whose traffic differs by a larger share, such as a holiday, is not comparable. */
    private static final double MAX_FLOW_DIFFERENCE = 0.25;

    /** A road counts if it has readings in this share of the periods without a plan. */
    private static final double MIN_PRESENCE = 0.9;

    /** The 97.5th percentile of Student's t, from two degrees of freedom. The last value serves all higher ones. */
    private static final double[] T_QUANTILES = {4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23};

    /**
     * @param planned the windows in which the plan was in force, the earliest first
     * @return empty if there are no travel times, or too few comparable periods
     */
    public static Optional<PlanEffect> measure(TrafficHistory history, List<ReadingWindow> planned, ZoneId zone) {
        List<ReadingWindow> windows = planned.subList(Math.max(0, planned.size() - MAX_PERIODS), planned.size());
        List<Map<String, RoadTraffic>> with = measureRoads(history, windows.stream());
        if (with.isEmpty()) {
            return Optional.empty();
        }
        Instant end = windows.getLast().until();
        Stream<ReadingWindow> unplanned = DailyPeriod.of(windows.getFirst(), zone)
                .before(end, LOOKBACK.plus(Duration.between(planned.getFirst().from(), end)), zone)
                .filter(window -> !planned.contains(window) && !history.hadPlan(window));
        return compare(with, measureRoads(history, unplanned));
    }

    private static List<Map<String, RoadTraffic>> measureRoads(TrafficHistory history, Stream<ReadingWindow> windows) {
        return windows.map(history::measureRoads)
                .filter(roads -> !roads.isEmpty())
                .toList();
    }

    /** Uses the roads that have readings in all the plan's periods, and the other periods that have all these roads. */
    static Optional<PlanEffect> compare(List<Map<String, RoadTraffic>> with, List<Map<String, RoadTraffic>> others) {
        Set<String> roads = others.stream()
                .flatMap(period -> period.keySet().stream())
                .distinct()
                .filter(road ->
                        others.stream().filter(it -> it.containsKey(road)).count() >= MIN_PRESENCE * others.size())
                .collect(Collectors.toCollection(HashSet::new));
        boolean complete = !roads.removeIf(road -> !with.stream().allMatch(period -> period.containsKey(road)));
        ToDoubleFunction<Map<String, RoadTraffic>> flow = period ->
                roads.stream().mapToDouble(road -> period.get(road).flow()).sum();
        ToDoubleFunction<Map<String, RoadTraffic>> seconds = period -> roads.stream()
                        .map(period::get)
                        .mapToDouble(road -> road.flow() * road.seconds())
                        .sum()
                / flow.applyAsDouble(period);
        double usualFlow = with.stream().mapToDouble(flow).average().orElseThrow();
        double[] planned =
                with.stream().mapToDouble(seconds).filter(Double::isFinite).toArray();
        double[] unplanned = others.stream()
                .filter(period -> period.keySet().containsAll(roads)
                        && Math.abs(flow.applyAsDouble(period) / usualFlow - 1) <= MAX_FLOW_DIFFERENCE)
                .mapToDouble(seconds)
                .toArray();
        if (planned.length == 0 || unplanned.length < MIN_COMPARABLE || mean(unplanned) <= 0) {
            return Optional.empty();
        }
        int freedom = planned.length + unplanned.length - 2;
        double variance = (sumOfSquares(planned) + sumOfSquares(unplanned)) / freedom;
        double error = Math.sqrt(variance * (1.0 / planned.length + 1.0 / unplanned.length));
        double quantile = T_QUANTILES[Math.min(freedom - 2, T_QUANTILES.length - 1)];
        return Optional.of(
                new PlanEffect(mean(unplanned), mean(planned), unplanned.length, quantile * error, complete));
    }

    /** Returns the most favourable change that the measurements allow, in percent. A gain is negative. */
    public double bestChange() {
        return 100 * ((with - margin) / without - 1);
    }

    public double worstChange() {
        double change = 100 * ((with + margin) / without - 1);
        return complete ? change : Math.max(0, change);
    }

    private static double mean(double[] values) {
        return DoubleStream.of(values).average().orElseThrow();
    }

    private static double sumOfSquares(double[] values) {
        double mean = mean(values);
        return DoubleStream.of(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
    }
}
