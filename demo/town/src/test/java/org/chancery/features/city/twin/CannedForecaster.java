package org.chancery.features.city.twin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.features.city.planning.Diversion;
import org.chancery.features.city.planning.Obstruction;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.planning.TrafficForecast.Range;
import org.chancery.features.city.planning.TrafficForecast.RoadChange;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.planning.TrafficPlan;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.planning.TurningCounts;

/** Stands in for SUMO. It proposes actuated control, with the diversions if there is an incident. */
public record CannedForecaster(SignalNetwork network) implements TrafficForecaster {

    /** A detector whose {@link #TURNS} are enough for a forecast. It reports every 30 seconds. */
    public static final String COUNTER = CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3");

    public static final String TURNS = "B3C3=14 B3B2=1";

    /** The timings that it proposes for each signal. */
    public static final String TIMINGS = "10-58 3 10-58 3";

    private static final TripStatistics TRIPS = new TripStatistics(1_000, 200, 0, 0);

    private static final List<RoadChange> ROADS = List.of(
            new RoadChange("A3B3", new Range(-95, -130, -60)),
            new RoadChange("B2B3", new Range(21, 12, 33)),
            new RoadChange("C3D3", new Range(4, -3, 9)));

    /** Writes a model with the town's roads and the signals of its corridor. */
    public static Optional<TrafficModelFiles> writeModel(Path directory) {
        StringBuilder edges = new StringBuilder();
        StringBuilder rest = new StringBuilder();
        for (CityEntity entity : SyntheticCity.entities(1, 0)) {
            String key = keyOf(entity.id());
            if (entity.type().equals(CityVocabulary.ROAD)) {
                edges.append("<edge id='%s'><lane id='%1$s_0' speed='14' length='400' shape='0,0 1,1'/></edge>\n"
                        .formatted(key));
                entity.links(CityVocabulary.NEXT_ROADS)
                        .forEach(next ->
                                rest.append("<connection from='%s' to='%s' fromLane='0' toLane='0' state='M'/>\n"
                                        .formatted(key, keyOf(next))));
            } else if (entity.type().equals(CityVocabulary.SIGNAL)
                    && !entity.links(CityVocabulary.ON_CORRIDOR).isEmpty()) {
                rest.append("""
                        <tlLogic id='%s' type='static' programID='0'><phase duration='29' state='rG'/>
                        <phase duration='3' state='ry'/><phase duration='29' state='Gr'/><phase duration='3' state='yr'/></tlLogic>
                        """.formatted(key));
            }
        }
        try {
            Path file = Files.createDirectories(directory).resolve("town.net.xml");
            return Optional.of(
                    new TrafficModelFiles(List.of(Files.writeString(file, "<net>" + edges + rest + "</net>")), true));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String keyOf(String id) {
        return id.substring(id.lastIndexOf(':') + 1);
    }

    @Override
    public TrafficForecast forecastPlans(
            TurningCounts counts, Controllers controllers, List<Obstruction> obstructions, List<Diversion> diversions) {
        List<Alternative> all = new ArrayList<>();
        if (!obstructions.isEmpty()) {
            all.add(toAlternative(
                    new TrafficPlan("actuated-200-divert", network.programs(), diversions), new Range(-25, -30, -20)));
        }
        all.add(toAlternative(new TrafficPlan("actuated-200", network.programs()), new Range(-18.2, -24, -11)));
        all.add(new Alternative(
                new TrafficPlan("fixed-110", network.currentPlan().programs()),
                TRIPS,
                new Range(1.5, -2, 6),
                0,
                ROADS.subList(1, 3)));
        return new TrafficForecast(0.96, TRIPS, all, List.of());
    }

    @Override
    public TrafficForecast forecastObstruction(TurningCounts counts, Obstruction obstruction) {
        return new TrafficForecast(
                0.96,
                TRIPS,
                List.of(new Alternative(network.currentPlan(), TRIPS, new Range(31, 22, 45), 40, ROADS)),
                List.of());
    }

    private static Alternative toAlternative(TrafficPlan plan, Range percent) {
        return new Alternative(plan, TRIPS, percent, 0, ROADS);
    }
}
