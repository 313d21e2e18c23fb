package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.chancery.demo.town.TraciClient.Domain;

/** The trips that SUMO loads from a scenario's files. The seed varies the drivers. */
record ScenarioTrips(long departureSeed) implements TripSource {

    @Override
    public List<Departure> step(SumoLauncher.Session sumo, int second, Map<String, Departure> active) {
        sumo.send(List.of(TraciClient.STEP));
        TraciClient.Values due = sumo.send(List.of(
                Domain.SIMULATION.get(TraciClient.DEPARTED, ""), Domain.SIMULATION.get(TraciClient.PENDING, "")));
        List<String> vehicles = Stream.concat(
                        due.nextStrings().stream(),
                        due.nextStrings().stream().filter(vehicle -> !active.containsKey(vehicle)))
                .toList();
        TraciClient.Values details = sumo.send(vehicles.stream()
                .flatMap(vehicle -> Stream.of(
                        Domain.VEHICLE.get(TraciClient.EDGES, vehicle),
                        Domain.VEHICLE.get(TraciClient.VEHICLE_CLASS, vehicle)))
                .toList());
        List<Departure> departures = new ArrayList<>();
        for (String vehicle : vehicles) {
            List<String> edges = details.nextStrings();
            String vehicleClass = details.nextString();
            boolean complies =
                    new SplittableRandom(departureSeed + vehicle.hashCode()).nextDouble() < Departure.SIGN_COMPLIANCE;
            departures.add(new Departure(
                    vehicle,
                    edges,
                    vehicleClass.equals("bus"),
                    active.containsKey(vehicle) ? active.get(vehicle).second() : second,
                    complies && vehicleClass.equals("passenger")));
        }
        return departures;
    }

    @Override
    public int warmUpSeconds() {
        return 0;
    }
}
