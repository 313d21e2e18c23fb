package org.chancery.demo.town;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.planning.Diversion;
import org.chancery.features.city.planning.Turn;

/** One SUMO process and its trips. Not thread-safe. */
final class SumoRun implements AutoCloseable {

    /** How often the vehicles' positions are read to count their turns. */
    private static final int COUNT_SECONDS = 10;

    final SumoLauncher.Session sumo;
    final SumoNetwork network;
    final TrafficControls controls;
    private final TripSource demand;
    private final Map<String, Departure> activeTrips = new LinkedHashMap<>();

    /** How many turns of each active trip have been counted. */
    private final Map<String, Integer> countedTurns = new HashMap<>();

    private final Map<Turn, Integer> turnCounts = new HashMap<>();
    private int second;

    SumoRun(SumoNetwork network, TripSource demand, String options) throws IOException {
        this.network = network;
        this.demand = demand;
        this.sumo = network.start(demand.departureSeed(), options);
        this.controls = new TrafficControls(network.layout(), sumo);
    }

    int second() {
        return second;
    }

    /** Returns the unfinished trips, including vehicles waiting to enter the city; earliest first. */
    Collection<Departure> activeTrips() {
        return activeTrips.values();
    }

    Departure departure(String vehicle) {
        return activeTrips.get(vehicle);
    }

    /** Returns the vehicles that have made a turn since the last call for it. */
    int takeCount(Turn turn) {
        return Objects.requireNonNullElse(turnCounts.remove(turn), 0);
    }

    void step() {
        demand.step(sumo, second++, activeTrips).forEach(trip -> activeTrips.put(trip.vehicle(), trip));
        for (String vehicle : sumo.send(List.of(Domain.SIMULATION.get(TraciClient.ARRIVED, "")))
                .nextStrings()) {
            Departure trip = activeTrips.remove(vehicle);
            countTurns(trip, trip.route().size() - 1);
            countedTurns.remove(vehicle);
        }
        if (second % COUNT_SECONDS == 0) {
            TraciClient.Values routeIndexes = sumo.send(activeTrips.keySet().stream()
                    .map(vehicle -> Domain.VEHICLE.get(TraciClient.ROUTE_INDEX, vehicle))
                    .toList());
            activeTrips.values().forEach(trip -> countTurns(trip, (int) routeIndexes.nextNumber()));
        }
        controls.diversions().forEach(this::divert);
    }

    private void countTurns(Departure trip, int routeIndex) {
        List<String> route = trip.route();
        for (int i = countedTurns.getOrDefault(trip.vehicle(), 0); i < Math.min(routeIndex, route.size() - 1); i++) {
            turnCounts.merge(new Turn(route.get(i), route.get(i + 1)), 1, Integer::sum);
            countedTurns.put(trip.vehicle(), i + 1);
        }
    }

    private void divert(Diversion diversion) {
        String start = diversion.edges().getFirst();
        for (String vehicle :
                sumo.send(List.of(Domain.EDGE.get(TraciClient.VEHICLES, start))).nextStrings()) {
            Departure trip = activeTrips.get(vehicle);
            diversion.applyTo(trip.route()).filter(_ -> trip.followsSigns()).ifPresent(route -> {
                String[] ahead =
                        route.subList(route.indexOf(start), route.size()).toArray(String[]::new);
                sumo.send(List.of(Domain.VEHICLE.set(TraciClient.SET_EDGES, vehicle, ahead)));
                activeTrips.put(vehicle, new Departure(vehicle, route, trip.bus(), trip.second(), false));
            });
        }
    }

    @Override
    public void close() {
        sumo.close();
    }
}
