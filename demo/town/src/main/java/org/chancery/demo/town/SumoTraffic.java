package org.chancery.demo.town;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;

/** Traffic simulated by SUMO, as measured by the roadside devices. */
final class SumoTraffic implements TrafficSource {

    private final SumoRun run;
    private final Map<String, TrafficDetector> detectors;
    private boolean countsOnly;

    private SumoTraffic(SumoRun run) {
        this.run = run;
        this.detectors = TrafficDetector.createAll(run.network.layout());
    }

    static SumoTraffic start(SumoNetwork network, TripSource demand, String options) throws IOException {
        SumoTraffic traffic = new SumoTraffic(new SumoRun(network, demand, options));
        try {
            for (int i = 0; i < demand.warmUpSeconds(); i++) {
                traffic.step();
            }
            traffic.detectors.values().forEach(detector -> detector.reading(traffic.run)); // nobody counted these
            return traffic;
        } catch (RuntimeException e) {
            traffic.close();
            throw e;
        }
    }

    /** Makes the detectors report nothing but turning counts. */
    SumoTraffic countOnly(boolean only) {
        countsOnly = only;
        return this;
    }

    @Override
    public void step() {
        run.step();
        if (!countsOnly && run.second() % TrafficDetector.SAMPLE_SECONDS == 0) {
            List<Command> queries = new ArrayList<>();
            detectors.values().forEach(it -> it.addQueries(queries));
            TraciClient.Values results = run.sumo.send(queries);
            detectors.values().forEach(it -> it.sample(results, run));
        }
    }

    @Override
    public Map<String, Object> reading(String device) {
        if (detectors.containsKey(device)) {
            return detectors.get(device).reading(run);
        }
        if (StreetGenerator.FLEET.contains(device)) {
            return readBus(StreetGenerator.FLEET.indexOf(device));
        }
        return run.controls.read(device);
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
        return run.controls.set(device, value) ? Optional.empty() : Optional.of("unsupported");
    }

    /** Ends SUMO, which must have been started with {@link TripStatistics#OPTIONS}. */
    TripStatistics finish() throws IOException {
        run.sumo.finish();
        return TripStatistics.read(run.network.directory());
    }

    @Override
    public void close() {
        run.close();
    }
}
