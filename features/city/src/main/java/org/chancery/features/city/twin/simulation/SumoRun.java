package org.chancery.features.city.twin.simulation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.city.twin.simulation.SimulatedCity.Trip;
import org.chancery.features.city.twin.simulation.SimulatedCity.TripType;
import org.chancery.features.city.twin.simulation.TraciClient.Command;
import org.chancery.features.city.twin.simulation.TraciClient.Domain;
import org.chancery.features.city.twin.simulation.TrafficDemand.Departure;

/** One SUMO instance and its trips: either the main simulation or a fork. Not thread-safe. */
final class SumoRun implements AutoCloseable {

    /** The state from which a fork starts. SUMO's own state is in the file. */
    record Snapshot(
            SumoNetwork network,
            String file,
            TrafficDemand demand,
            int second,
            List<Departure> activeTrips,
            Map<String, String> settings) {}

    private static final int MAX_FINISHED_TRIPS = 50_000;

    final SumoLauncher.Session sumo;

    private final SumoNetwork network;
    private final TrafficDemand demand;
    private final Map<String, Departure> activeTrips = new LinkedHashMap<>();
    private final Deque<Trip> finished = new ArrayDeque<>();
    private int second;

    private SumoRun(SumoNetwork network, SumoLauncher.Session sumo, TrafficDemand demand) {
        this.network = network;
        this.sumo = sumo;
        this.demand = demand;
    }

    static SumoRun start(SumoNetwork network, TrafficDemand demand) throws IOException {
        return new SumoRun(network, network.start("sumo", demand.departureSeed(), ""), demand);
    }

    /**
     * Starts a fork. SUMO's state omits signs and lanes, so the caller must {@linkplain #applySettings apply} the saved
     * or new settings.
     */
    static SumoRun fork(Snapshot snapshot, String name) throws IOException {
        TrafficDemand demand = snapshot.demand.forForecast();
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
                TrafficControls.read(sumo, TrafficControls.devices()));
    }

    void applySettings(Map<String, String> settings) {
        List<Command> commands = new ArrayList<>();
        settings.forEach((device, value) -> commands.addAll(TrafficControls.toCommands(device, value)));
        // Buses must choose their lane again, or they stay in a closed lane and wait at its end indefinitely.
        activeTrips.values().stream()
                .filter(it -> it.type() == TripType.BUS && settings.containsKey(StreetGenerator.BUS_LINE))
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
        List<Command> commands = new ArrayList<>();
        for (Departure departure : demand.departuresAt(second)) {
            activeTrips.put(departure.vehicle(), departure);
            commands.add(addVehicle(departure));
        }
        commands.add(TraciClient.STEP);
        sumo.send(commands);
        second++;
        TraciClient.Values changes = sumo.send(List.of(
                Domain.SIMULATION.get(TraciClient.DEPARTED, ""), Domain.SIMULATION.get(TraciClient.ARRIVED, "")));
        changes.nextStrings().stream()
                .map(activeTrips::get)
                .filter(Departure::followsSigns)
                .forEach(this::divertIfSigned);
        for (String vehicle : changes.nextStrings()) {
            finished.add(toTrip(activeTrips.remove(vehicle), 0, true));
            if (finished.size() > MAX_FINISHED_TRIPS) {
                finished.remove();
            }
        }
    }

    private static Command addVehicle(Departure it) {
        boolean bus = it.type() == TripType.BUS;
        String type = bus ? "bus" : "car";
        String lane = bus ? "first" : "free";
        return Domain.VEHICLE.set(
                TraciClient.ADD,
                it.vehicle(),
                List.of(
                        it.route().name(),
                        type,
                        "now",
                        lane,
                        "base",
                        "max",
                        "current",
                        "max",
                        "current",
                        "",
                        "",
                        "",
                        0,
                        0));
    }

    private void divertIfSigned(Departure driver) {
        RoadSegment entry = driver.route().roads().getFirst();
        if (TrafficControls.read(sumo, List.of(StreetGenerator.signId(entry))).containsValue("divert")) {
            VehicleRoute detour = VehicleRoute.detour(entry);
            sumo.send(List.of(Domain.VEHICLE.set(TraciClient.ROUTE, driver.vehicle(), detour.name())));
            activeTrips.put(
                    driver.vehicle(), new Departure(driver.vehicle(), detour, driver.type(), driver.second(), false));
        }
    }

    List<Trip> trips() {
        List<Trip> trips = new ArrayList<>(finished);
        TraciClient.Values routeIndexes = sumo.send(activeTrips.keySet().stream()
                .map(vehicle -> Domain.VEHICLE.get(TraciClient.ROUTE_INDEX, vehicle))
                .toList());
        for (Departure departure : activeTrips.values()) {
            int road = (int) Math.max(-1, routeIndexes.nextNumber());
            trips.add(toTrip(departure, departure.route().freeFlowSecondsFrom(road + 1), false));
        }
        return trips;
    }

    private Trip toTrip(Departure departure, double remainingSeconds, boolean complete) {
        return new Trip(
                departure.type(),
                Duration.ofSeconds(departure.second() - TrafficDemand.WARM_UP_SECONDS),
                second - departure.second() + remainingSeconds,
                complete);
    }

    @Override
    public void close() {
        sumo.close();
    }
}
