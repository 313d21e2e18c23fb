package org.chancery.demo.town;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.demo.town.SimulatedCity.TripType;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.importer.RoadNetwork;

/** One SUMO instance and its trips: either the main simulation or a fork. Not thread-safe. */
final class SumoRun implements AutoCloseable {

    /** The state from which a fork starts. SUMO's own state is in the file. */
    record Snapshot(
            SumoNetwork network,
            String file,
            TripSource demand,
            int second,
            List<Departure> activeTrips,
            Map<String, String> settings) {}

    private record Arrival(Departure trip, int second) {}

    private static final int MAX_FINISHED_TRIPS = 50_000;

    final SumoLauncher.Session sumo;

    final SumoNetwork network;
    private final TripSource demand;
    private final Map<String, Departure> activeTrips = new LinkedHashMap<>();
    private final Deque<Arrival> finished = new ArrayDeque<>();

    /** The diversions that are shown, by sign. */
    private final Map<String, List<String>> diversions = new TreeMap<>();

    private int second;

    private SumoRun(SumoNetwork network, SumoLauncher.Session sumo, TripSource demand) {
        this.network = network;
        this.sumo = sumo;
        this.demand = demand;
    }

    static SumoRun start(SumoNetwork network, TripSource demand) throws IOException {
        return new SumoRun(network, network.start("sumo", demand.departureSeed(), ""), demand);
    }

    /**
     * Starts a fork. SUMO's state omits signs and lanes, so the caller must {@linkplain #applySettings apply} the saved
     * or new settings.
     */
    static SumoRun fork(Snapshot snapshot, String name) throws IOException {
        TripSource demand = snapshot.demand.forForecast();
        String options = " --load-state " + snapshot.file + " --begin " + snapshot.second;
        SumoRun run =
                new SumoRun(snapshot.network, snapshot.network.start(name, demand.departureSeed(), options), demand);
        run.second = snapshot.second;
        snapshot.activeTrips.forEach(it -> run.activeTrips.put(it.vehicle(), it));
        return run;
    }

    Snapshot save(String file) {
        sumo.send(List.of(Domain.SIMULATION.set(TraciClient.SAVE_STATE, "", file)));
        return new Snapshot(
                network,
                file,
                demand,
                second,
                List.copyOf(activeTrips.values()),
                network.controls().read(sumo, network.controls().devices()));
    }

    void applySettings(Map<String, String> settings) {
        List<Command> commands = new ArrayList<>();
        settings.forEach((device, value) -> {
            commands.addAll(network.controls().toCommands(device, value));
            diversions.put(device, network.controls().diversion(device, value));
        });
        diversions.values().removeIf(List::isEmpty);
        boolean lanesChanged = commands.stream().anyMatch(command -> command.variable() == TraciClient.ALLOWED);
        // Buses must choose their lane again, or they stay in a closed lane and wait at its end indefinitely.
        activeTrips.values().stream()
                .filter(it -> it.bus() && lanesChanged)
                .forEach(bus -> commands.add(Domain.VEHICLE.set(TraciClient.CHOOSE_LANES, bus.vehicle(), null)));
        sumo.send(commands);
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

    void step() {
        demand.step(sumo, second++, activeTrips.keySet()).forEach(trip -> activeTrips.put(trip.vehicle(), trip));
        for (String vehicle : sumo.send(List.of(Domain.SIMULATION.get(TraciClient.ARRIVED, "")))
                .nextStrings()) {
            finished.add(new Arrival(activeTrips.remove(vehicle), second));
            if (finished.size() > MAX_FINISHED_TRIPS) {
                finished.remove();
            }
        }
        diversions.values().forEach(this::divert);
    }

    private void divert(List<String> diversion) {
        for (String vehicle : sumo.send(List.of(Domain.EDGE.get(TraciClient.VEHICLES, diversion.getFirst())))
                .nextStrings()) {
            activeTrips.get(vehicle).divert(diversion).ifPresent(trip -> {
                String[] ahead = trip.driven().stream()
                        .dropWhile(edge -> !edge.equals(diversion.getFirst()))
                        .toArray(String[]::new);
                sumo.send(List.of(Domain.VEHICLE.set(TraciClient.SET_EDGES, vehicle, ahead)));
                activeTrips.put(vehicle, trip);
            });
        }
    }

    /** Returns the trips, with their relation to this corridor. */
    List<Trip> trips(String corridor) {
        Function<Departure, TripType> classifier = network.layout().classifier(corridor);
        List<Trip> trips = new ArrayList<>();
        finished.forEach(arrival -> trips.add(toTrip(arrival.trip, classifier, arrival.second, true)));
        TraciClient.Values routeIndexes = sumo.send(activeTrips.keySet().stream()
                .map(vehicle -> Domain.VEHICLE.get(TraciClient.ROUTE_INDEX, vehicle))
                .toList());
        for (Departure trip : activeTrips.values()) {
            double remaining = trip.driven().stream()
                    .skip((long) Math.max(-1, routeIndexes.nextNumber()) + 1)
                    .map(network.layout().network.edges()::get)
                    .filter(Objects::nonNull)
                    .mapToDouble(RoadNetwork.Edge::freeFlowSeconds)
                    .sum();
            trips.add(toTrip(trip, classifier, second + remaining, false));
        }
        return trips;
    }

    private static Trip toTrip(Departure trip, Function<Departure, TripType> classifier, double end, boolean complete) {
        return new Trip(
                classifier.apply(trip),
                Duration.ofSeconds(trip.second() - TrafficDemand.WARM_UP_SECONDS),
                end - trip.second(),
                complete);
    }

    @Override
    public void close() {
        sumo.close();
    }
}
