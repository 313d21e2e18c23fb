package org.chancery.console.city;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Builds GeoJSON (RFC 7946) as maps and lists. */
final class GeoJson {

    static final String TYPE = "application/geo+json";

    /** Six decimals give a precision of about ten centimetres (§11.2). */
    private static final double PLACES = 1e6;

    private GeoJson() {}

    /** @param foreign foreign members to add next to the features (§6.1) */
    static Map<String, Object> collection(Stream<Map<String, Object>> features, Map<String, Object> foreign) {
        Map<String, Object> collection = new LinkedHashMap<>(Map.of("type", "FeatureCollection"));
        collection.putAll(foreign);
        collection.put("features", features.toList());
        return collection;
    }

    /** A feature without a location has a {@code null} geometry (§3.2). */
    static Map<String, Object> feature(Optional<Geometry> place, Map<String, Object> properties) {
        Map<String, Object> feature = new LinkedHashMap<>(Map.of("type", "Feature"));
        feature.put("geometry", place.map(GeoJson::geometry).orElse(null));
        feature.put("properties", properties);
        return feature;
    }

    static Map<String, Object> geometry(Geometry place) {
        if (place.getGeometryType().equals(Geometry.TYPENAME_GEOMETRYCOLLECTION)) {
            return Map.of(
                    "type",
                    place.getGeometryType(),
                    "geometries",
                    parts(place).map(GeoJson::geometry).toList());
        }
        String type = place instanceof LineString ? Geometry.TYPENAME_LINESTRING : place.getGeometryType();
        return Map.of("type", type, "coordinates", coordinates(place));
    }

    static List<Double> position(Coordinate at) {
        return List.of(Math.round(at.x * PLACES) / PLACES, Math.round(at.y * PLACES) / PLACES);
    }

    private static List<?> coordinates(Geometry place) {
        return switch (place) {
            case Geometry nowhere when nowhere.isEmpty() -> List.of();
            case Point point -> position(point.getCoordinate());
            case LineString line -> positions(line);
            case Polygon area ->
                IntStream.rangeClosed(0, area.getNumInteriorRing())
                        .mapToObj(i -> ring(i == 0 ? area.getExteriorRing() : area.getInteriorRingN(i - 1), i == 0))
                        .toList();
            default -> parts(place).map(GeoJson::coordinates).toList();
        };
    }

    /** Orients the exterior ring anticlockwise and holes clockwise (§3.1.6). */
    private static List<List<Double>> ring(LineString ring, boolean outer) {
        return Orientation.isCCW(ring.getCoordinates()) == outer
                ? positions(ring)
                : positions(ring).reversed();
    }

    private static List<List<Double>> positions(LineString line) {
        return Stream.of(line.getCoordinates()).map(GeoJson::position).toList();
    }

    private static Stream<Geometry> parts(Geometry several) {
        return IntStream.range(0, several.getNumGeometries()).mapToObj(several::getGeometryN);
    }
}
