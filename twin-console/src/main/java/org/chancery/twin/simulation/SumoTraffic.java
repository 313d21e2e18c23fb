package org.chancery.twin.simulation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.chancery.twin.Terms;
import org.chancery.twin.simulation.Demand.Departure;
import org.chancery.twin.simulation.Traci.Command;
import org.chancery.twin.simulation.Traci.Domain;
import org.locationtech.jts.geom.Coordinate;

/** Traffic simulated by SUMO, as measured by the roadside devices. */
final class SumoTraffic implements Traffic {

    private final Run run;
    private final Map<String, Detector> detectors = Detector.all();

    private SumoTraffic(Run run) {
        this.run = run;
    }

    static SumoTraffic start(Network network, Demand demand) throws IOException {
        SumoTraffic traffic = new SumoTraffic(Run.begin(network, demand));
        try {
            traffic.set(Streets.BUS_LINE, "normal");
            for (int i = 0; i < Demand.WARM_UP; i++) {
                traffic.step();
            }
            return traffic;
        } catch (RuntimeException e) {
            traffic.close();
            throw e;
        }
    }

    @Override
    public void step() {
        run.step();
        if (run.second() % Detector.LOOK == 0) {
            List<Command> questions = new ArrayList<>();
            detectors.values().forEach(it -> it.ask(questions));
            Traci.Values answers = run.sumo.send(questions);
            detectors.values().forEach(it -> it.look(answers, run));
        }
    }

    @Override
    public Map<String, Object> reading(String device) {
        if (Controls.has(device)) {
            return Map.of(
                    Controls.attribute(device),
                    Controls.read(run.sumo, List.of(device)).get(device));
        }
        return detectors.containsKey(device) ? detectors.get(device).reading() : bus(Streets.FLEET.indexOf(device));
    }

    /** Returns a bus's values. Between trips, and while waiting to enter the city, it is stationary at a terminus. */
    private Map<String, Object> bus(int index) {
        Optional<Departure> trip = run.underWay().stream()
                .filter(it -> it.way() == Way.BUS && Demand.fleetIndex(it) == index)
                .findFirst();
        if (trip.isEmpty()) {
            return place(Demand.terminus(index, run.second()).spot(), 0);
        }
        List<Road> roads = trip.get().route().roads();
        Traci.Values answers = run.sumo.send(List.of(
                Domain.VEHICLE.get(Traci.SPEED, trip.get().vehicle()),
                Domain.VEHICLE.get(Traci.POSITION, trip.get().vehicle())));
        double speed = answers.number();
        return speed < 0 ? place(roads.getFirst().from().spot(), 0) : place(answers.spot(), speed * 3.6);
    }

    private static Map<String, Object> place(Spot spot, double speed) {
        Coordinate place = spot.onEarth();
        return Map.of(Terms.LONGITUDE, place.x, Terms.LATITUDE, place.y, Terms.SPEED, Digits.round(speed, 1));
    }

    @Override
    public Optional<String> set(String device, String value) {
        run.set(Map.of(device, value));
        return Optional.empty();
    }

    @Override
    public List<Trip> trips() {
        return run.trips();
    }

    @Override
    public Optional<Run.Saved> save(String file) {
        return Optional.of(run.save(file));
    }

    @Override
    public void close() {
        run.close();
    }
}
