package org.chancery.features.city.twin.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.simulation.TraciClient.Command;
import org.chancery.features.city.twin.simulation.TraciClient.Domain;

/**
 * A detector that covers a whole road, like a camera or radar. It averages over the last signal cycle, or the signal
 * phase would dominate its values.
 */
final class TrafficDetector {

    /** The interval between samples. */
    static final int SAMPLE_SECONDS = 4;

    /** @param speeds summed over the vehicles present; {@code seconds} is summed over those that exited */
    private record Sample(
            double occupancy, double vehicles, double speeds, double halting, int exited, double seconds) {}

    private final RoadSegment road;
    private final String suffix;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Map<String, Integer> enteredAt = new HashMap<>();

    /** @param suffix empty for a road's own detector, else one of {@link StreetGenerator#EXTRA_DETECTOR_SUFFIXES} */
    private TrafficDetector(RoadSegment road, String suffix) {
        this.road = road;
        this.suffix = suffix;
    }

    /** Creates all detectors, by device id. */
    static Map<String, TrafficDetector> createAll() {
        Map<String, TrafficDetector> all = new LinkedHashMap<>();
        for (RoadSegment road : RoadSegment.ALL) {
            List<String> suffixes =
                    new ArrayList<>(road.isEntry() ? StreetGenerator.EXTRA_DETECTOR_SUFFIXES : List.of());
            if (road.hasDetector()) {
                suffixes.add("");
            }
            suffixes.forEach(it -> all.put(
                    CityVocabulary.id(CityVocabulary.DETECTOR, road.name() + it), new TrafficDetector(road, it)));
        }
        return all;
    }

    void addQueries(List<Command> queries) {
        Domain domain = suffix.isEmpty() ? Domain.LANE : Domain.LANE_AREA;
        for (String lane : road.lanes()) {
            for (int variable :
                    new int[] {TraciClient.VEHICLES, TraciClient.OCCUPANCY, TraciClient.MEAN_SPEED, TraciClient.HALTING
                    }) {
                queries.add(domain.get(variable, lane + suffix));
            }
        }
    }

    /** Records a sample from the results of its {@linkplain #addQueries queries}. */
    void sample(TraciClient.Values results, SumoRun run) {
        Set<String> present = new HashSet<>();
        double occupancy = 0;
        double speeds = 0;
        double halting = 0;
        int lanes = road.lanes().size();
        for (int lane = 0; lane < lanes; lane++) {
            List<String> vehicles = results.nextStrings();
            present.addAll(vehicles);
            occupancy += results.nextNumber()
                    * (suffix.isEmpty() ? 100 : 1)
                    / lanes; // a lane reports a fraction, not a percentage
            speeds += results.nextNumber() * 3.6 * vehicles.size();
            halting += results.nextNumber();
        }
        int exited = 0;
        double seconds = 0;
        for (var iterator = enteredAt.entrySet().iterator(); iterator.hasNext(); ) {
            Map.Entry<String, Integer> vehicle = iterator.next();
            if (!present.contains(vehicle.getKey())) {
                exited++;
                seconds += run.second() - vehicle.getValue();
                iterator.remove();
            }
        }
        boolean atBoundary = !road.from().hasSignal();
        present.forEach(it ->
                enteredAt.putIfAbsent(it, atBoundary ? run.departure(it).second() + SAMPLE_SECONDS / 2 : run.second()));
        samples.add(new Sample(occupancy, present.size(), speeds, halting, exited, seconds));
        if (samples.size() > SumoNetwork.CYCLE / SAMPLE_SECONDS) {
            samples.remove();
        }
    }

    /**
     * Returns the current values. Only a road's main detector reports travel time, and only if a vehicle has exited.
     */
    Map<String, Object> reading() {
        Map<String, Object> values = new LinkedHashMap<>();
        double vehicles = sum(Sample::vehicles);
        double exited = sum(Sample::exited);
        values.put(CityVocabulary.OCCUPANCY, SensorNoise.round(sum(Sample::occupancy) / samples.size(), 1));
        values.put(
                CityVocabulary.SPEED,
                SensorNoise.round(vehicles == 0 ? road.speedLimit() : sum(Sample::speeds) / vehicles, 1));
        values.put(CityVocabulary.QUEUE, SensorNoise.round(sum(Sample::halting) / samples.size(), 1));
        values.put(CityVocabulary.FLOW, SensorNoise.round(exited * 3600 / (samples.size() * SAMPLE_SECONDS), 0));
        if (suffix.isEmpty() && exited > 0) {
            values.put(CityVocabulary.TRAVEL_TIME, SensorNoise.round(sum(Sample::seconds) / exited, 1));
        }
        return values;
    }

    private double sum(ToDoubleFunction<Sample> part) {
        return samples.stream().mapToDouble(part).sum();
    }
}
