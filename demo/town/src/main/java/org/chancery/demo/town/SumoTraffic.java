package org.chancery.demo.town;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;

/** Traffic simulated by SUMO, as measured by the roadside devices. */
final class SumoTraffic implements TrafficModel {

    private final SumoRun run;
    private final Map<String, TrafficDetector> detectors;
    private final TrafficControls controls;

    private SumoTraffic(SumoRun run) {
        this.run = run;
        this.detectors = TrafficDetector.createAll(run.network.layout());
        this.controls = run.network.controls();
    }

    static SumoTraffic start(SumoNetwork network, TripSource demand) throws IOException {
        SumoTraffic traffic = new SumoTraffic(SumoRun.start(network, demand));
        try {
            traffic.run.applySettings(network.controls().defaults());
            for (int i = 0; i < TrafficDemand.WARM_UP_SECONDS; i++) {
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
        if (run.second() % TrafficDetector.SAMPLE_SECONDS == 0) {
            List<Command> queries = new ArrayList<>();
            detectors.values().forEach(it -> it.addQueries(queries));
            TraciClient.Values results = run.sumo.send(queries);
            detectors.values().forEach(it -> it.sample(results, run));
        }
    }

    @Override
    public Map<String, Object> reading(String device) {
        if (detectors.containsKey(device)) {
            return detectors.get(device).reading();
        }
        if (StreetGenerator.FLEET.contains(device)) {
            return readBus(StreetGenerator.FLEET.indexOf(device));
        }
        return controls.find(device)
                .map(control -> Map.<String, Object>of(
                        control.attribute(),
                        controls.read(run.sumo, List.of(device)).get(device)))
                .orElse(Map.of());
    }

    /** Returns a bus's values. Between trips, and while waiting to enter the city, it is stationary at a terminus. */
    private Map<String, Object> readBus(int index) {
        Optional<Departure> trip = run.activeTrips().stream()
                .filter(it -> it.bus() && TrafficDemand.fleetIndex(it) == index)
                .findFirst();
        if (trip.isEmpty()) {
            return positionValues(TrafficDemand.terminus(index, run.second()).position(), 0);
        }

        TraciClient.Values results = run.sumo.send(List.of(
                Domain.VEHICLE.get(TraciClient.SPEED, trip.get().vehicle()),
                Domain.VEHICLE.get(TraciClient.POSITION, trip.get().vehicle())));
        double speed = results.nextNumber();
        return speed < 0
                ? positionValues(TrafficDemand.origin(trip.get()).position(), 0)
                : positionValues(results.nextPoint(), speed * 3.6);
    }

    private static Map<String, Object> positionValues(LocalPoint point, double speed) {
        Coordinate coordinate = point.toWgs84();
        return Map.of(
                CityVocabulary.LONGITUDE,
                coordinate.x,
                CityVocabulary.LATITUDE,
                coordinate.y,
                CityVocabulary.SPEED,
                SensorNoise.round(speed, 1));
    }

    @Override
    public Optional<String> set(String device, String value) {
        if (controls.find(device).isEmpty()) {
            return Optional.of("unsupported");
        }
        run.applySettings(Map.of(device, value));
        return Optional.empty();
    }

    @Override
    public List<Trip> trips(String corridor) {
        return run.trips(corridor);
    }

    @Override
    public Optional<SumoRun.Snapshot> save(String file) {
        return Optional.of(run.save(file));
    }

    @Override
    public void close() {
        run.close();
    }
}
