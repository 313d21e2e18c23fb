package org.chancery.twin.simulation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.chancery.twin.simulation.Demand.Departure;
import org.chancery.twin.simulation.Traci.Command;
import org.chancery.twin.simulation.Traci.Domain;

/** One SUMO instance and its trips: either the main simulation or a fork. Not thread-safe. */
final class Run implements AutoCloseable {

    /** The state from which a fork starts. SUMO's own state is in the file. */
    record Saved(
            Network network,
            String file,
            Demand demand,
            int second,
            List<Departure> underWay,
            Map<String, String> settings) {}

    private static final int MOST_TRIPS_KEPT = 50_000;

    final Sumo.Session sumo;

    private final Network network;
    private final Demand demand;
    private final Map<String, Departure> underWay = new LinkedHashMap<>();
    private final Deque<Trip> finished = new ArrayDeque<>();
    private int second;

    private Run(Network network, Sumo.Session sumo, Demand demand) {
        this.network = network;
        this.sumo = sumo;
        this.demand = demand;
    }

    static Run begin(Network network, Demand demand) throws IOException {
        return new Run(network, network.start("sumo", demand.draw(), ""), demand);
    }

    /**
     * Starts a fork. SUMO's state omits signs and lanes, so the caller must {@linkplain #set apply} the saved or new
     * settings.
     */
    static Run fork(Saved saved, String name) throws IOException {
        Demand demand = saved.demand.expected();
        String from = " --load-state " + saved.file + " --begin " + saved.second;
        Run run = new Run(saved.network, saved.network.start(name, demand.draw(), from), demand);
        run.second = saved.second;
        saved.underWay.forEach(it -> run.underWay.put(it.vehicle(), it));
        return run;
    }

    Saved save(String file) {
        sumo.send(List.of(Domain.SIMULATION.set(Traci.SAVE_STATE, "", file)));
        return new Saved(
                network, file, demand, second, List.copyOf(underWay.values()), Controls.read(sumo, Controls.devices()));
    }

    void set(Map<String, String> settings) {
        List<Command> commands = new ArrayList<>();
        settings.forEach((device, value) -> commands.addAll(Controls.set(device, value)));
        // Buses must choose their lane again, or they stay in a closed lane and wait at its end indefinitely.
        underWay.values().stream()
                .filter(it -> it.way() == Way.BUS && settings.containsKey(Streets.BUS_LINE))
                .forEach(bus -> commands.add(Domain.VEHICLE.set(Traci.CHOOSE_LANES, bus.vehicle(), null)));
        sumo.send(commands);
    }

    int second() {
        return second;
    }

    /** Returns the unfinished trips, including vehicles waiting to enter the city; earliest first. */
    Collection<Departure> underWay() {
        return underWay.values();
    }

    Departure departure(String vehicle) {
        return underWay.get(vehicle);
    }

    void step() {
        List<Command> commands = new ArrayList<>();
        for (Departure departure : demand.at(second)) {
            underWay.put(departure.vehicle(), departure);
            commands.add(add(departure));
        }
        commands.add(Traci.STEP);
        sumo.send(commands);
        second++;
        Traci.Values news =
                sumo.send(List.of(Domain.SIMULATION.get(Traci.DEPARTED, ""), Domain.SIMULATION.get(Traci.ARRIVED, "")));
        news.texts().stream().map(underWay::get).filter(Departure::heedsSigns).forEach(this::passSign);
        for (String vehicle : news.texts()) {
            finished.add(trip(underWay.remove(vehicle), 0, true));
            if (finished.size() > MOST_TRIPS_KEPT) {
                finished.remove();
            }
        }
    }

    private static Command add(Departure it) {
        boolean bus = it.way() == Way.BUS;
        String type = bus ? "bus" : "car";
        String lane = bus ? "first" : "free";
        return Domain.VEHICLE.set(
                Traci.ADD,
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

    private void passSign(Departure driver) {
        Road entry = driver.route().roads().getFirst();
        if (Controls.read(sumo, List.of(Streets.sign(entry))).containsValue("divert")) {
            Route detour = Route.detour(entry);
            sumo.send(List.of(Domain.VEHICLE.set(Traci.ROUTE, driver.vehicle(), detour.name())));
            underWay.put(
                    driver.vehicle(), new Departure(driver.vehicle(), detour, driver.way(), driver.second(), false));
        }
    }

    List<Trip> trips() {
        List<Trip> trips = new ArrayList<>(finished);
        Traci.Values places = sumo.send(underWay.keySet().stream()
                .map(vehicle -> Domain.VEHICLE.get(Traci.ROUTE_INDEX, vehicle))
                .toList());
        for (Departure departure : underWay.values()) {
            int road = (int) Math.max(-1, places.number());
            trips.add(trip(departure, departure.route().freeSecondsFrom(road + 1), false));
        }
        return trips;
    }

    private Trip trip(Departure departure, double ahead, boolean over) {
        return new Trip(
                departure.way(),
                Duration.ofSeconds(departure.second() - Demand.WARM_UP),
                second - departure.second() + ahead,
                over);
    }

    @Override
    public void close() {
        sumo.close();
    }
}
