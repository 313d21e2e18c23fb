package org.chancery.features.city.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.planning.Turn;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TrafficControl;
import org.chancery.features.city.twin.TwinReadModel;

/** What the detectors and signals in the area of a traffic model have reported. */
public record TrafficHistory(TrafficModel model, TwinReadModel readModel) {

    private static final Pattern TURN_COUNT = Pattern.compile("(.+)=(\\d{1,4})");

    /** The share of a detector's reports that must have arrived, in each interval. */
    private static final double MIN_COMPLETENESS = 0.8;

    /**
     * The traffic on one road.
     *
     * @param flow in vehicles per hour
     * @param seconds the mean travel time
     */
    record RoadTraffic(double flow, double seconds) {}

    /** Returns the counts of each approach that has them for the whole window. They begin at second 0. */
    TurningCounts countTurns(ReadingWindow window) {
        SortedMap<String, List<TurningCounts.Count>> byEdge = new TreeMap<>();
        detectors()
                .forEach(detector -> model.observedEdges(detector)
                        .forEach(edge -> countTurns(detector, edge.key(), window)
                                .ifPresent(counts -> byEdge.putIfAbsent(edge.key(), counts))));
        return new TurningCounts(
                TurningCounts.SHORT_INTERVAL,
                byEdge.values().stream().flatMap(List::stream).toList());
    }

    private Optional<List<TurningCounts.Count>> countTurns(CityEntity detector, String edge, ReadingWindow window) {
        List<String> exits = model.network().turns().stream()
                .filter(turn -> turn.from().equals(edge))
                .map(Turn::to)
                .sorted()
                .toList();
        double period = detector.value(CityVocabulary.PERIOD).orElse(0) instanceof Number it ? it.doubleValue() : 0;
        List<TurningCounts.Count> counts = new ArrayList<>();
        long seconds = Duration.between(window.from(), window.until()).toSeconds();
        for (int start = 0; start < seconds; start += TurningCounts.SHORT_INTERVAL) {
            // A report counts the vehicles before its time, so one at the end of the interval belongs to it.
            Instant from = window.from().plusSeconds(start).plusMillis(1);
            List<Map<String, Integer>> reports = new ReadingWindow(from, from.plusSeconds(TurningCounts.SHORT_INTERVAL))
                    .readings(readModel, detector.id(), CityVocabulary.TURNS).stream()
                            .filter(it -> it.quality() == ReadingQuality.TRUSTED || it.quality() == ReadingQuality.LATE)
                            .flatMap(reading -> parseTurns(reading.value(), exits).stream())
                            .toList();
            double completeness = Math.min(1, reports.size() * period / TurningCounts.SHORT_INTERVAL);
            if (completeness < MIN_COMPLETENESS) {
                return Optional.empty();
            }
            for (String exit : exits) {
                int sum = reports.stream()
                        .mapToInt(it -> it.getOrDefault(exit, 0))
                        .sum();
                counts.add(new TurningCounts.Count(new Turn(edge, exit), start, (int)
                        Math.min(TurningCounts.MAX_VEHICLES, Math.round(sum / completeness))));
            }
        }
        return Optional.of(counts);
    }

    /** A report that names an unknown turn is dropped, because its vehicles would be missing without notice. */
    private static Optional<Map<String, Integer>> parseTurns(Object value, List<String> exits) {
        Map<String, Integer> vehicles = new HashMap<>();
        for (String item : value.toString().split(" ")) {
            Matcher count = TURN_COUNT.matcher(item);
            if (!count.matches() || !exits.contains(count.group(1))) {
                return Optional.empty();
            }
            vehicles.merge(count.group(1), Integer.parseInt(count.group(2)), Integer::sum);
        }
        return Optional.of(vehicles);
    }

    /** Returns whether any signal has reported other than its normal timings. */
    public boolean hadPlan(ReadingWindow window) {
        TrafficControl control = TrafficControl.SIGNAL;
        return model.signalIds().stream()
                .flatMap(signal -> window.readings(readModel, signal, control.attribute()).stream())
                .anyMatch(reading -> !reading.value().equals(control.normalValue()));
    }

    /** Returns the traffic by detector, for those with trusted flows and travel times. Long times that the
     * neighbours contradict count too, because a plan can jam a single road. */
    Map<String, RoadTraffic> measureRoads(ReadingWindow window) {
        Map<String, RoadTraffic> roads = new HashMap<>();
        detectors().forEach(detector -> {
            OptionalDouble flow = window.mean(readModel, detector, CityVocabulary.FLOW);
            OptionalDouble seconds = window.mean(readModel, detector, CityVocabulary.TRAVEL_TIME);
            if (flow.isPresent() && seconds.isPresent()) {
                double withDisputed = window.readings(readModel, detector.id(), CityVocabulary.TRAVEL_TIME).stream()
                        .filter(it -> it.quality() == ReadingQuality.TRUSTED
                                || it.quality() == ReadingQuality.NEIGHBOURS_DISAGREE)
                        .flatMap(reading -> reading.number().stream())
                        .collect(Collectors.averagingDouble(Double::doubleValue));
                roads.put(
                        detector.id(),
                        new RoadTraffic(flow.getAsDouble(), Math.max(seconds.getAsDouble(), withDisputed)));
            }
        });
        return roads;
    }

    private Stream<CityEntity> detectors() {
        return readModel.now().ofType(CityVocabulary.DETECTOR).stream()
                .filter(detector -> !readModel.isPersonal(detector.id())
                        && model.observedEdges(detector).findAny().isPresent());
    }
}
