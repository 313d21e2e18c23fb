package org.chancery.demo.town;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.importer.RoadNetwork.Edge;
import org.chancery.features.city.importer.RoadNetwork.Lane;
import org.chancery.features.city.planning.Turn;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * A detector that covers a whole road, like a camera or radar. It averages over about one signal cycle, or the signal
 * phase would dominate its values.
 */
final class TrafficDetector {

    /** The interval between samples. */
    static final int SAMPLE_SECONDS = 4;

    private static final int WINDOW_SECONDS = 64;

    /** Further detectors on a road cover other stretches of it, if it is this long. */
    private static final int MIN_STRETCH_METRES = 50;

    /** @param speeds summed over the vehicles present; {@code seconds} is summed over those that exited */
    private record Sample(
            double occupancy, double vehicles, double speeds, double halting, int exited, double seconds) {}

    private final Edge road;
    private final List<String> lanes;
    private final int rank;
    private final String suffix;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Map<String, Integer> enteredAt = new HashMap<>();

    /** @param rank its index among the road's detectors */
    private TrafficDetector(Edge road, int rank) {
        boolean forCars = road.lanes().stream().anyMatch(Lane::allowsCars);
        this.road = road;
        this.lanes = road.lanes().stream()
                .filter(lane -> lane.allowsCars() == forCars)
                .map(Lane::key)
                .toList();
        this.rank = rank;
        this.suffix = rank == 0 || road.lanes().getLast().length() < MIN_STRETCH_METRES ? "" : "-chancery-" + rank;
    }

    /** Creates all detectors, by device id. */
    static Map<String, TrafficDetector> createAll(TrafficLayout layout) {
        Map<String, TrafficDetector> all = new LinkedHashMap<>();
        Map<String, Integer> counts = new HashMap<>();
        layout.ofType(CityVocabulary.DETECTOR)
                .forEach(device -> layout.linkedEdges(device, CityVocabulary.OBSERVES)
                        .forEach(road -> all.put(
                                device.id(),
                                new TrafficDetector(road, counts.merge(road.key(), 1, Integer::sum) - 1))));
        return all;
    }

    /** Returns the elements for an additional file. A second detector ends before the stop line; a third starts late. */
    Stream<String> definitions() {
        return lanes.stream()
                .filter(_ -> !suffix.isEmpty())
                .map(lane -> SumoNetwork.xml(
                        "<laneAreaDetector id='%s%s' lane='%1$s' pos='%d' endPos='%d' freq='60' file='NUL'"
                                + " speedThreshold='0.1' timeThreshold='0'/>",
                        lane, suffix, rank == 1 ? 1 : 20, rank == 1 ? -10 : -1));
    }

    void addQueries(List<Command> queries) {
        Domain domain = suffix.isEmpty() ? Domain.LANE : Domain.LANE_AREA;
        for (String lane : lanes) {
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

        for (int lane = 0; lane < lanes.size(); lane++) {
            List<String> vehicles = results.nextStrings();
            present.addAll(vehicles);
            occupancy += results.nextNumber()
                    * (suffix.isEmpty() ? 100 : 1)
                    / lanes.size(); // a lane reports a fraction, not a percentage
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
        for (String vehicle : present) {
            Departure trip = run.departure(vehicle);
            boolean startsHere = trip.route().getFirst().equals(road.key());
            enteredAt.putIfAbsent(vehicle, startsHere ? trip.second() + SAMPLE_SECONDS / 2 : run.second());
        }
        samples.add(new Sample(occupancy, present.size(), speeds, halting, exited, seconds));
        if (samples.size() > WINDOW_SECONDS / SAMPLE_SECONDS) {
            samples.remove();
        }
    }

    /**
     * Returns the current values. Only a road's main detector reports turns and travel time, the latter only if a vehicle has exited.
     */
    Map<String, Object> reading(SumoRun run) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (rank == 0 && !road.turns().isEmpty()) {
            values.put(
                    CityVocabulary.TURNS,
                    road.turns().stream()
                            .map(RoadNetwork.Turn::to)
                            .distinct()
                            .map(exit -> exit + "=" + run.takeCount(new Turn(road.key(), exit)))
                            .collect(Collectors.joining(" ")));
        }
        if (samples.isEmpty()) {
            return values;
        }
        double vehicles = sum(Sample::vehicles);
        double exited = sum(Sample::exited);
        values.put(CityVocabulary.OCCUPANCY, SensorNoise.round(sum(Sample::occupancy) / samples.size(), 1));
        values.put(
                CityVocabulary.SPEED,
                SensorNoise.round(
                        vehicles == 0 ? road.lanes().getLast().speed() * 3.6 : sum(Sample::speeds) / vehicles, 1));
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
