package org.chancery.features.city.importer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.city.importer.RoadNetwork.Edge;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;

/** Reads a SUMO network: each edge becomes a road, and each traffic light a signal. They keep SUMO's ids. */
record SumoNetworkReader(CityFile file, ImportRows rows) {

    /** The range in {@code shapes/city.ttl}, in km/h. */
    private static final int MIN_SPEED = 5;

    private static final int MAX_SPEED = 130;

    void read() throws IOException {
        RoadNetwork network = RoadNetwork.read(List.of(file));
        if (file.crs().isEmpty()) {
            rows.useSystem(network.projection().orElseThrow(() -> new CityImportException("no-projection", "")));
        }
        Map<String, List<Coordinate>> stopLines = new LinkedHashMap<>();
        for (Edge edge : network.edges().values()) {
            rows.add(new RowSource(edge.key(), edge.key(), edge.name()), () -> toRoad(edge));
            edge.signal()
                    .ifPresent(signal -> stopLines
                            .computeIfAbsent(signal, none -> new ArrayList<>())
                            .add(edge.lanes().getLast().shape().getLast()));
        }
        stopLines.forEach((signal, ends) -> rows.add(
                new RowSource(signal, signal, ""),
                () -> new CityEntity(signalId(signal), CityVocabulary.SIGNAL, Map.of())
                        .withLocation(ImportRows.GEOMETRIES
                                .createMultiPointFromCoords(ends.toArray(Coordinate[]::new))
                                .getCentroid())));
    }

    private static CityEntity toRoad(Edge edge) {
        RoadNetwork.Lane inner = edge.lanes().getLast();
        CityEntity road = new CityEntity(edge.entityId(), CityVocabulary.ROAD, Map.of())
                .withProperty(CityVocabulary.NAME, edge.name().isEmpty() ? edge.key() : edge.name())
                .withLocation(
                        ImportRows.GEOMETRIES.createLineString(inner.shape().toArray(Coordinate[]::new)))
                .withLinks(
                        CityVocabulary.ENDS_AT,
                        edge.signal().map(SumoNetworkReader::signalId).stream().toList())
                .withLinks(
                        CityVocabulary.NEXT_ROADS,
                        edge.turns().stream()
                                .map(turn -> CityVocabulary.idFromKey(CityVocabulary.ROAD, turn.to()))
                                .distinct()
                                .toList());
        return withSpeedLimit(road, inner.speed() * 3.6);
    }

    /** Omits a speed outside the range, which files use for a road without a limit. */
    static CityEntity withSpeedLimit(CityEntity road, double kilometresPerHour) {
        int limit = (int) Math.round(kilometresPerHour);
        return limit < MIN_SPEED || limit > MAX_SPEED ? road : road.withProperty(CityVocabulary.SPEED_LIMIT, limit);
    }

    private static String signalId(String key) {
        return CityVocabulary.idFromKey(CityVocabulary.SIGNAL, key);
    }
}
