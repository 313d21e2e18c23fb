package org.chancery.features.city.planning;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.features.city.planning.DemandModel.Run;

/**
 * What some alternatives would do to the traffic of a counted period.
 *
 * @param fit the share of the approaches at which the model reproduces the counts, from 0 to 1
 * @param current the trips as things are
 * @param alternatives the best first
 * @param overloadedRoads the side roads whose counts hide a queue. No plan changes the signals behind them.
 */
public record TrafficForecast(
        double fit, TripStatistics current, List<Alternative> alternatives, List<String> overloadedRoads) {

    /** A smaller gain is within the error of a forecast from counts. */
    public static final double MIN_GAIN_PERCENT = 5;

    /** A change over all simulations, each with other routes and another amount of traffic. A gain is negative. */
    public record Range(double mean, double best, double worst) {

        static Range of(DoubleSummaryStatistics changes) {
            return new Range(changes.getAverage(), changes.getMin(), changes.getMax());
        }

        /** Returns whether all simulations agree on its direction. */
        public boolean isCertain() {
            return worst < 0 || best > 0;
        }
    }

    /** @param seconds for each vehicle on that edge */
    public record RoadChange(String edge, Range seconds) {}

    /**
     * @param percent of the mean time of all trips
     * @param stranded the trips that have no way round a closed edge. The simulation lets them pass.
     * @param roads those that change most, the largest change first
     */
    public record Alternative(
            TrafficPlan plan, TripStatistics trips, Range percent, long stranded, List<RoadChange> roads) {

        private static final int MAX_ROADS = 40;
        private static final int MIN_VEHICLES = 20;
        private static final int MIN_SECONDS = 2;

        /** Compares the runs that have the same seed. */
        static Alternative of(TrafficPlan plan, List<Run> runs, List<Run> baseline) {
            List<RoadChange> roads = baseline.getFirst().roads().keySet().stream()
                    .filter(edge -> isBusy(edge, runs) && isBusy(edge, baseline))
                    .map(edge -> new RoadChange(
                            edge,
                            Range.of(IntStream.range(0, runs.size())
                                    .mapToDouble(i -> runs.get(i).load(edge).seconds()
                                            - baseline.get(i).load(edge).seconds())
                                    .summaryStatistics())))
                    .filter(road -> Math.abs(road.seconds().mean()) >= MIN_SECONDS)
                    .sorted(Comparator.comparingDouble(
                            road -> -Math.abs(road.seconds().mean())))
                    .limit(MAX_ROADS)
                    .toList();
            Range percent = Range.of(IntStream.range(0, runs.size())
                    .mapToDouble(
                            i -> runs.get(i).trips().changeFrom(baseline.get(i).trips()))
                    .summaryStatistics());
            return new Alternative(
                    plan, Run.meanTrips(runs), percent, runs.getFirst().stranded(), roads);
        }

        private static boolean isBusy(String edge, List<Run> runs) {
            return runs.stream().allMatch(run -> run.load(edge).vehicles() >= MIN_VEHICLES);
        }
    }

    /** Returns the best alternative that is worth trying; empty if things should stay as they are. */
    public Optional<Alternative> recommended() {
        return alternatives.stream()
                .filter(it -> it.percent().mean() <= -MIN_GAIN_PERCENT
                        && it.percent().isCertain()
                        && it.trips().unfinished() <= current.unfinished())
                .findFirst();
    }
}
