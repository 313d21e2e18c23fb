package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.NgsiService.MAX_POSITIONS;
import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Reads and writes the GeoJSON geometries (RFC 7946) used by NGSI-LD (4.7). Altitudes are not supported. */
final class GeoJsonCodec {

    static final Set<String> TYPES =
            Set.of("Point", "MultiPoint", "LineString", "MultiLineString", "Polygon", "MultiPolygon");

    private static final GeometryFactory FACTORY = new GeometryFactory();

    private GeoJsonCodec() {}

    static Point point(double longitude, double latitude) {
        return FACTORY.createPoint(new Coordinate(longitude, latitude));
    }

    static boolean isGeometry(Object json) {
        return json instanceof Map<?, ?> members && members.get("type") instanceof String type && TYPES.contains(type);
    }

    static Geometry parse(Object json) {
        require(
                isGeometry(json),
                "A geometry's type must be one of " + TYPES.stream().sorted().toList() + ".");
        Map<String, Object> members = NgsiJson.asObject(json, "a geometry", Set.of("type", "coordinates"));
        Geometry geometry;
        try {
            geometry = parseGeometry((String) members.get("type"), members.get("coordinates"));
        } catch (IllegalArgumentException e) {
            throw NgsiException.badData(
                    "A line has two positions or more; a ring has four or more and ends where it begins.");
        }
        require(geometry.getNumPoints() <= MAX_POSITIONS, "A geometry has at most " + MAX_POSITIONS + " positions.");
        require(geometry.isValid(), "The geometry is not valid: its rings cross, or it has no extent.");
        return geometry;
    }

    private static Geometry parseGeometry(String type, Object json) {
        return switch (type) {
            case "Point" -> FACTORY.createPoint(parsePosition(json));
            case "MultiPoint" -> FACTORY.createMultiPointFromCoords(parsePositions(json));
            case "LineString" -> parseLine(json);
            case "MultiLineString" ->
                FACTORY.createMultiLineString(parseArray(json, GeoJsonCodec::parseLine, LineString[]::new));
            case "Polygon" -> parsePolygon(json);
            default -> FACTORY.createMultiPolygon(parseArray(json, GeoJsonCodec::parsePolygon, Polygon[]::new));
        };
    }

    private static LineString parseLine(Object json) {
        return FACTORY.createLineString(parsePositions(json));
    }

    private static Polygon parsePolygon(Object json) {
        LinearRing[] rings =
                parseArray(json, ring -> FACTORY.createLinearRing(parsePositions(ring)), LinearRing[]::new);
        return FACTORY.createPolygon(rings[0], Arrays.copyOfRange(rings, 1, rings.length));
    }

    private static Coordinate[] parsePositions(Object json) {
        return parseArray(json, GeoJsonCodec::parsePosition, Coordinate[]::new);
    }

    private static <T> T[] parseArray(Object json, Function<Object, T> parser, IntFunction<T[]> array) {
        return NgsiJson.asList(json, "coordinates").stream().map(parser).toArray(array);
    }

    private static Coordinate parsePosition(Object json) {
        List<?> axes = NgsiJson.asList(json, "A position");
        if (axes.size() == 3 && axes.getLast() instanceof Number) {
            throw NgsiException.unsupported("An altitude");
        }
        if (axes.size() == 2
                && axes.getFirst() instanceof Number x
                && axes.getLast() instanceof Number y
                && Math.abs(x.doubleValue()) <= 180
                && Math.abs(y.doubleValue()) <= 90) {
            return new Coordinate(x.doubleValue(), y.doubleValue());
        }
        throw NgsiException.badData("A position must be [longitude, latitude] in degrees.");
    }

    static Map<String, Object> toJson(Geometry geometry) {
        return NgsiJson.of("type", geometry.getGeometryType(), "coordinates", toCoordinates(geometry));
    }

    private static List<?> toCoordinates(Geometry geometry) {
        return switch (geometry) {
            case Point point -> List.of(point.getX(), point.getY());
            case LineString line ->
                Arrays.stream(line.getCoordinates())
                        .map(position -> List.of(position.x, position.y))
                        .toList();
            case Polygon polygon ->
                IntStream.rangeClosed(0, polygon.getNumInteriorRing())
                        .mapToObj(i ->
                                toCoordinates(i == 0 ? polygon.getExteriorRing() : polygon.getInteriorRingN(i - 1)))
                        .toList();
            default ->
                IntStream.range(0, geometry.getNumGeometries())
                        .mapToObj(i -> toCoordinates(geometry.getGeometryN(i)))
                        .toList();
        };
    }
}
