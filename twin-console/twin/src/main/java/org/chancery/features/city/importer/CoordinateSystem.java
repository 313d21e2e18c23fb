package org.chancery.features.city.importer;

import cn.hutool.core.util.CoordinateUtil;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.proj4j.BasicCoordinateTransform;
import org.locationtech.proj4j.CRSFactory;
import org.locationtech.proj4j.CoordinateTransform;
import org.locationtech.proj4j.Proj4jException;
import org.locationtech.proj4j.ProjCoordinate;

/**
 * Converts positions to WGS 84. The first axis is always longitude or easting, whatever the EPSG registry says, because
 * that is how GIS programs write these files. Not thread-safe.
 *
 * @param area where the system is valid, in degrees
 */
record CoordinateSystem(String name, UnaryOperator<Coordinate> conversion, Envelope area) {

    static final String DEFAULT = "WGS84";

    private static final Envelope WORLD = new Envelope(-180, 180, -90, 90);
    private static final Envelope CHINA = new Envelope(73, 136, 3, 54);

    private static final Envelope WEB_MERCATOR_AREA = new Envelope(-180, 180, -85.06, 85.06);

    /** In metres, at the equator. */
    private static final double EARTH_RADIUS = 6_378_137;

    /** Seven decimals are about a centimetre. */
    private static final double PRECISION = 1e7;

    /**
     * @param name a common name, an EPSG code, its OGC URN, or PROJ parameters
     * @throws CityImportException if it is unknown
     */
    static CoordinateSystem parse(String name) {
        if (name.startsWith("+proj=") && !name.matches(".*\\+(init|nadgrids).*")) { // those would read files
            return projected(name, name, WORLD);
        }
        String key = name.toUpperCase(Locale.ROOT)
                .replaceFirst("^URN:OGC:DEF:CRS:(\\w+):[\\d.]*:", "$1:")
                .replaceAll("[ _-]", "");
        return switch (key) {
            case DEFAULT, "EPSG:4326", "OGC:CRS84" -> new CoordinateSystem(name, same -> same, WORLD);
            // Within about a metre of WGS 84. EPSG defines no shift between them.
            case "CGCS2000", "EPSG:4490" -> new CoordinateSystem(name, same -> same, CHINA);
            case "GCJ02" -> new CoordinateSystem(name, CoordinateSystem::fromGcj02, CHINA);
            case "EPSG:3857", "EPSG:900913" ->
                new CoordinateSystem(name, CoordinateSystem::fromWebMercator, WEB_MERCATOR_AREA);
            default ->
                fromEpsgCode(
                        name, key.matches("EPSG:\\d{4,5}") ? Integer.parseInt(key.substring("EPSG:".length())) : 0);
        };
    }

    private static CoordinateSystem fromEpsgCode(String name, int code) {
        if (code >= 4491 && code <= 4512) { // 6° zones 13 to 23: first with the zone before the easting, then without
            int zone = 13 + (code - 4491) % 11;
            return gaussKrueger(name, zone * 6 - 3, code <= 4501 ? zone : 0);
        }
        if (code >= 4513 && code <= 4554) { // 3° zones 25 to 45, likewise
            int zone = 25 + (code - 4513) % 21;
            return gaussKrueger(name, zone * 3, code <= 4533 ? zone : 0);
        }
        if (code >= 32601 && code <= 32660 || code >= 32701 && code <= 32760) {
            return projected(
                    name,
                    "+proj=utm +datum=WGS84 +zone=" + code % 100 + (code > 32700 ? " +south" : ""),
                    around(code % 100 * 6 - 183));
        }
        throw new CityImportException("unknown-crs", name);
    }

    private static CoordinateSystem gaussKrueger(String name, int meridian, int zonePrefix) {
        return projected(
                name,
                "+proj=etmerc +ellps=GRS80 +lon_0=" + meridian + " +x_0=" + (zonePrefix * 1_000_000 + 500_000),
                around(meridian).intersection(CHINA));
    }

    /** Twice a zone's width, because a city on a border uses one zone throughout. */
    private static Envelope around(int meridian) {
        return new Envelope(meridian - 6, meridian + 6, -90, 90);
    }

    private static CoordinateSystem projected(String name, String parameters, Envelope area) {
        CoordinateTransform transform;
        try {
            CRSFactory systems = new CRSFactory();
            transform = new BasicCoordinateTransform(
                    systems.createFromParameters(name, parameters),
                    systems.createFromParameters(DEFAULT, "+proj=longlat +datum=WGS84"));
        } catch (RuntimeException invalid) {
            throw new CityImportException("unknown-crs", name);
        }
        return new CoordinateSystem(
                name,
                position -> {
                    ProjCoordinate result =
                            transform.transform(new ProjCoordinate(position.x, position.y), new ProjCoordinate());
                    return new Coordinate(result.x, result.y);
                },
                area);
    }

    /** Proj4J would turn an easting beyond the edge of the world into a valid longitude. */
    private static Coordinate fromWebMercator(Coordinate metres) {
        return new Coordinate(
                Math.toDegrees(metres.x / EARTH_RADIUS), Math.toDegrees(Math.atan(Math.sinh(metres.y / EARTH_RADIUS))));
    }

    /** Only the forward formula is known. Each round of inverting it gains about two digits. */
    private static Coordinate fromGcj02(Coordinate shifted) {
        Coordinate estimate = shifted.copy();
        for (int round = 0; round < 3; round++) {
            var image = CoordinateUtil.wgs84ToGcj02(estimate.x, estimate.y);
            estimate.x += shifted.x - image.getLng();
            estimate.y += shifted.y - image.getLat();
        }
        return estimate;
    }

    /** @throws CityImportException if the position is outside the system's area */
    Coordinate toWgs84(Coordinate position) {
        return convert(position.x, position.y)
                .orElseThrow(() -> new CityImportException(
                        convert(position.y, position.x).isPresent() ? "swapped" : "out-of-range",
                        String.format(Locale.ROOT, "%.5f, %.5f (%s)", position.x, position.y, name)));
    }

    private Optional<Coordinate> convert(double x, double y) {
        try {
            return Optional.of(conversion.apply(new Coordinate(x, y)))
                    .filter(area::covers)
                    .map(result -> new Coordinate(
                            Math.round(result.x * PRECISION) / PRECISION,
                            Math.round(result.y * PRECISION) / PRECISION));
        } catch (Proj4jException outside) {
            return Optional.empty();
        }
    }
}
