package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** A point in local coordinates, in metres from the city centre: x along the corridor, y across it. */
record Spot(double x, double y) {

    private static final GeometryFactory SHAPES = new GeometryFactory();
    private static final double LONGITUDE = 113;
    private static final double LATITUDE = 28;
    private static final double METRES_EAST = 98_362;
    private static final double METRES_NORTH = 110_819;
    private static final double TURNED = StrictMath.toRadians(9);

    Spot towards(Spot other, double share) {
        return new Spot(x + (other.x - x) * share, y + (other.y - y) * share);
    }

    /** Returns this point shifted to the right of the given direction of travel. */
    Spot aside(Spot from, Spot to, double metres) {
        double share = metres / from.distance(to);
        return new Spot(x + (to.y - from.y) * share, y - (to.x - from.x) * share);
    }

    double distance(Spot other) {
        return StrictMath.hypot(other.x - x, other.y - y);
    }

    /** Converts to WGS 84 with decimetre precision. The result is identical on every machine. */
    Coordinate onEarth() {
        double east = x * StrictMath.cos(TURNED) - y * StrictMath.sin(TURNED);
        double north = x * StrictMath.sin(TURNED) + y * StrictMath.cos(TURNED);
        return new Coordinate(
                Math.round((LONGITUDE + east / METRES_EAST) * 1e6) / 1e6,
                Math.round((LATITUDE + north / METRES_NORTH) * 1e6) / 1e6);
    }

    Geometry point() {
        return SHAPES.createPoint(onEarth());
    }

    static Geometry line(List<Spot> spots) {
        return SHAPES.createLineString(spots.stream().map(Spot::onEarth).toArray(Coordinate[]::new));
    }

    /** @param corners anticlockwise, as RFC 7946 requires */
    static Geometry polygon(List<Spot> corners) {
        List<Spot> ring = new ArrayList<>(corners);
        ring.add(corners.getFirst());
        return SHAPES.createPolygon(ring.stream().map(Spot::onEarth).toArray(Coordinate[]::new));
    }
}
