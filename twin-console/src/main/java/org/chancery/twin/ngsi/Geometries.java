package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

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
final class Geometries {

    static final Set<String> TYPES =
            Set.of("Point", "MultiPoint", "LineString", "MultiLineString", "Polygon", "MultiPolygon");

    private static final int MOST_POSITIONS = 1000;
    private static final GeometryFactory PLANE = new GeometryFactory();

    private Geometries() {}

    static Point point(double longitude, double latitude) {
        return PLANE.createPoint(new Coordinate(longitude, latitude));
    }

    static boolean isOne(Object json) {
        return json instanceof Map<?, ?> members && members.get("type") instanceof String type && TYPES.contains(type);
    }

    static Geometry read(Object json) {
        require(
                isOne(json),
                "A geometry's type must be one of " + TYPES.stream().sorted().toList() + ".");
        Map<String, Object> members = Json.object(json, "a geometry", Set.of("type", "coordinates"));
        Geometry geometry;
        try {
            geometry = shape((String) members.get("type"), members.get("coordinates"));
        } catch (IllegalArgumentException e) {
            throw Problem.bad("A line has two positions or more; a ring has four or more and ends where it begins.");
        }
        require(geometry.getNumPoints() <= MOST_POSITIONS, "A geometry has at most " + MOST_POSITIONS + " positions.");
        require(geometry.isValid(), "The geometry is not valid: its rings cross, or it has no extent.");
        return geometry;
    }

    private static Geometry shape(String type, Object json) {
        return switch (type) {
            case "Point" -> PLANE.createPoint(position(json));
            case "MultiPoint" -> PLANE.createMultiPointFromCoords(positions(json));
            case "LineString" -> line(json);
            case "MultiLineString" -> PLANE.createMultiLineString(each(json, Geometries::line, LineString[]::new));
            case "Polygon" -> polygon(json);
            default -> PLANE.createMultiPolygon(each(json, Geometries::polygon, Polygon[]::new));
        };
    }

    private static LineString line(Object json) {
        return PLANE.createLineString(positions(json));
    }

    private static Polygon polygon(Object json) {
        LinearRing[] rings = each(json, ring -> PLANE.createLinearRing(positions(ring)), LinearRing[]::new);
        return PLANE.createPolygon(rings[0], Arrays.copyOfRange(rings, 1, rings.length));
    }

    private static Coordinate[] positions(Object json) {
        return each(json, Geometries::position, Coordinate[]::new);
    }

    private static <T> T[] each(Object json, Function<Object, T> part, IntFunction<T[]> array) {
        return Json.list(json, "coordinates").stream().map(part).toArray(array);
    }

    private static Coordinate position(Object json) {
        List<?> axes = Json.list(json, "A position");
        if (axes.size() == 3 && axes.getLast() instanceof Number) {
            throw Problem.unsupported("An altitude");
        }
        if (axes.size() == 2
                && axes.getFirst() instanceof Number x
                && axes.getLast() instanceof Number y
                && Math.abs(x.doubleValue()) <= 180
                && Math.abs(y.doubleValue()) <= 90) {
            return new Coordinate(x.doubleValue(), y.doubleValue());
        }
        throw Problem.bad("A position must be [longitude, latitude] in degrees.");
    }

    static Map<String, Object> json(Geometry geometry) {
        return Json.of("type", geometry.getGeometryType(), "coordinates", coordinates(geometry));
    }

    private static List<?> coordinates(Geometry geometry) {
        return switch (geometry) {
            case Point point -> List.of(point.getX(), point.getY());
            case LineString line ->
                Arrays.stream(line.getCoordinates())
                        .map(position -> List.of(position.x, position.y))
                        .toList();
            case Polygon polygon ->
                IntStream.rangeClosed(0, polygon.getNumInteriorRing())
                        .mapToObj(
                                i -> coordinates(i == 0 ? polygon.getExteriorRing() : polygon.getInteriorRingN(i - 1)))
                        .toList();
            default ->
                IntStream.range(0, geometry.getNumGeometries())
                        .mapToObj(i -> coordinates(geometry.getGeometryN(i)))
                        .toList();
        };
    }
}
