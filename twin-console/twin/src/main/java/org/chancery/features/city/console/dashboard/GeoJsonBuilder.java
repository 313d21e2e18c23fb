package org.chancery.features.city.console.dashboard;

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
final class GeoJsonBuilder {

    static final String MEDIA_TYPE = "application/geo+json";

    /** Six decimals give a precision of about ten centimetres (§11.2). */
    private static final double PRECISION = 1e6;

    private GeoJsonBuilder() {}

    /** @param foreign foreign members to add next to the features (§6.1) */
    static Map<String, Object> collection(Stream<Map<String, Object>> features, Map<String, Object> foreign) {
        Map<String, Object> collection = new LinkedHashMap<>(Map.of("type", "FeatureCollection"));
        collection.putAll(foreign);
        collection.put("features", features.toList());
        return collection;
    }

    /** A feature without a location has a {@code null} geometry (§3.2). */
    static Map<String, Object> feature(Optional<Geometry> geometry, Map<String, Object> properties) {
        Map<String, Object> feature = new LinkedHashMap<>(Map.of("type", "Feature"));
        feature.put("geometry", geometry.map(GeoJsonBuilder::geometry).orElse(null));
        feature.put("properties", properties);
        return feature;
    }

    static Map<String, Object> geometry(Geometry geometry) {
        if (geometry.getGeometryType().equals(Geometry.TYPENAME_GEOMETRYCOLLECTION)) {
            return Map.of(
                    "type",
                    geometry.getGeometryType(),
                    "geometries",
                    parts(geometry).map(GeoJsonBuilder::geometry).toList());
        }
        String type = geometry instanceof LineString ? Geometry.TYPENAME_LINESTRING : geometry.getGeometryType();
        return Map.of("type", type, "coordinates", coordinates(geometry));
    }

    static List<Double> position(Coordinate at) {
        return List.of(Math.round(at.x * PRECISION) / PRECISION, Math.round(at.y * PRECISION) / PRECISION);
    }

    private static List<?> coordinates(Geometry geometry) {
        return switch (geometry) {
            case Geometry empty when empty.isEmpty() -> List.of();
            case Point point -> position(point.getCoordinate());
            case LineString line -> positions(line);
            case Polygon area ->
                IntStream.rangeClosed(0, area.getNumInteriorRing())
                        .mapToObj(i -> ring(i == 0 ? area.getExteriorRing() : area.getInteriorRingN(i - 1), i == 0))
                        .toList();
            default -> parts(geometry).map(GeoJsonBuilder::coordinates).toList();
        };
    }

    /** Orients the exterior ring anticlockwise and holes clockwise (§3.1.6). */
    private static List<List<Double>> ring(LineString ring, boolean outer) {
        return Orientation.isCCW(ring.getCoordinates()) == outer
                ? positions(ring)
                : positions(ring).reversed();
    }

    private static List<List<Double>> positions(LineString line) {
        return Stream.of(line.getCoordinates()).map(GeoJsonBuilder::position).toList();
    }

    private static Stream<Geometry> parts(Geometry collection) {
        return IntStream.range(0, collection.getNumGeometries()).mapToObj(collection::getGeometryN);
    }
}
