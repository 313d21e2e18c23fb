package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** A point in local coordinates, in metres from the city centre: x along the corridor, y across it. */
record LocalPoint(double x, double y) {

    private static final GeometryFactory FACTORY = new GeometryFactory();
    private static final double LONGITUDE = 113;
    private static final double LATITUDE = 28;
    private static final double METRES_PER_DEGREE_EAST = 98_362;
    private static final double METRES_PER_DEGREE_NORTH = 110_819;
    private static final double ROTATION = StrictMath.toRadians(9);

    LocalPoint interpolate(LocalPoint other, double fraction) {
        return new LocalPoint(x + (other.x - x) * fraction, y + (other.y - y) * fraction);
    }

    /** Returns this point shifted to the right of the given direction of travel. */
    LocalPoint offsetRight(LocalPoint from, LocalPoint to, double metres) {
        double fraction = metres / from.distance(to);
        return new LocalPoint(x + (to.y - from.y) * fraction, y - (to.x - from.x) * fraction);
    }

    double distance(LocalPoint other) {
        return StrictMath.hypot(other.x - x, other.y - y);
    }

    /** Converts to WGS 84 with decimetre precision. The result is identical on every machine. */
    Coordinate toWgs84() {
        double east = x * StrictMath.cos(ROTATION) - y * StrictMath.sin(ROTATION);
        double north = x * StrictMath.sin(ROTATION) + y * StrictMath.cos(ROTATION);
        return new Coordinate(
                Math.round((LONGITUDE + east / METRES_PER_DEGREE_EAST) * 1e6) / 1e6,
                Math.round((LATITUDE + north / METRES_PER_DEGREE_NORTH) * 1e6) / 1e6);
    }

    Geometry toPoint() {
        return FACTORY.createPoint(toWgs84());
    }

    static Geometry line(List<LocalPoint> points) {
        return FACTORY.createLineString(points.stream().map(LocalPoint::toWgs84).toArray(Coordinate[]::new));
    }

    /** @param corners anticlockwise, as RFC 7946 requires */
    static Geometry polygon(List<LocalPoint> corners) {
        List<LocalPoint> ring = new ArrayList<>(corners);
        ring.add(corners.getFirst());
        return FACTORY.createPolygon(ring.stream().map(LocalPoint::toWgs84).toArray(Coordinate[]::new));
    }
}
