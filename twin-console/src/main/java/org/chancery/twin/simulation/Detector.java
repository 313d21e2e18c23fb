package org.chancery.twin.simulation;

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
import org.chancery.twin.Terms;
import org.chancery.twin.simulation.Traci.Command;
import org.chancery.twin.simulation.Traci.Domain;

/**
 * A detector that covers a whole road, like a camera or radar. It averages over the last signal cycle, or the signal
 * phase would dominate its values.
 */
final class Detector {

    /** The interval between samples. */
    static final int LOOK = 4;

    /** @param speeds summed over the vehicles present; {@code seconds} is summed over those that exited */
    private record Look(double occupancy, double vehicles, double speeds, double halting, int left, double seconds) {}

    private final Road road;
    private final String suffix;
    private final Deque<Look> looks = new ArrayDeque<>();
    private final Map<String, Integer> since = new HashMap<>();

    /** @param suffix empty for a road's own detector, else one of {@link Streets#BESIDE} */
    private Detector(Road road, String suffix) {
        this.road = road;
        this.suffix = suffix;
    }

    /** Creates all detectors, by device id. */
    static Map<String, Detector> all() {
        Map<String, Detector> all = new LinkedHashMap<>();
        for (Road road : Road.ALL) {
            List<String> suffixes = new ArrayList<>(road.isEntry() ? Streets.BESIDE : List.of());
            if (road.isWatched()) {
                suffixes.add("");
            }
            suffixes.forEach(it -> all.put(Terms.id(Terms.DETECTOR, road.name() + it), new Detector(road, it)));
        }
        return all;
    }

    void ask(List<Command> questions) {
        Domain domain = suffix.isEmpty() ? Domain.LANE : Domain.LANE_AREA;
        for (String lane : road.lanes()) {
            for (int variable : new int[] {Traci.VEHICLES, Traci.OCCUPANCY, Traci.MEAN_SPEED, Traci.HALTING}) {
                questions.add(domain.get(variable, lane + suffix));
            }
        }
    }

    /** Records a sample from the results of its {@linkplain #ask queries}. */
    void look(Traci.Values answers, Run run) {
        Set<String> there = new HashSet<>();
        double occupancy = 0;
        double speeds = 0;
        double halting = 0;
        int lanes = road.lanes().size();
        for (int lane = 0; lane < lanes; lane++) {
            List<String> vehicles = answers.texts();
            there.addAll(vehicles);
            occupancy += answers.number() * (suffix.isEmpty() ? 100 : 1) / lanes; // a lane reports a fraction, not a percentage
            speeds += answers.number() * 3.6 * vehicles.size();
            halting += answers.number();
        }
        int left = 0;
        double seconds = 0;
        for (var seen = since.entrySet().iterator(); seen.hasNext(); ) {
            Map.Entry<String, Integer> vehicle = seen.next();
            if (!there.contains(vehicle.getKey())) {
                left++;
                seconds += run.second() - vehicle.getValue();
                seen.remove();
            }
        }
        boolean gate = !road.from().hasSignal();
        there.forEach(it -> since.putIfAbsent(it, gate ? run.departure(it).second() + LOOK / 2 : run.second()));
        looks.add(new Look(occupancy, there.size(), speeds, halting, left, seconds));
        if (looks.size() > Network.CYCLE / LOOK) {
            looks.remove();
        }
    }

    /**
     * Returns the current values. Only a road's main detector reports travel time, and only if a vehicle has exited.
     */
    Map<String, Object> reading() {
        Map<String, Object> values = new LinkedHashMap<>();
        double vehicles = sum(Look::vehicles);
        double left = sum(Look::left);
        values.put(Terms.OCCUPANCY, Digits.round(sum(Look::occupancy) / looks.size(), 1));
        values.put(Terms.SPEED, Digits.round(vehicles == 0 ? road.speedLimit() : sum(Look::speeds) / vehicles, 1));
        values.put(Terms.QUEUE, Digits.round(sum(Look::halting) / looks.size(), 1));
        values.put(Terms.FLOW, Digits.round(left * 3600 / (looks.size() * LOOK), 0));
        if (suffix.isEmpty() && left > 0) {
            values.put(Terms.TRAVEL_TIME, Digits.round(sum(Look::seconds) / left, 1));
        }
        return values;
    }

    private double sum(ToDoubleFunction<Look> part) {
        return looks.stream().mapToDouble(part).sum();
    }
}
