package org.chancery.features.city.console.importer;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Polygon;

/** Draws a sample of a file's places, so that a user can recognise the city before importing it. */
final class MapSketch {

    private static final int WIDTH = 720;
    private static final int HEIGHT = 400;
    private static final int MARGIN = 10;
    private static final int MAX_POSITIONS = 20_000;

    private MapSketch() {}

    /** Returns an SVG image as a data URL. */
    static String toDataUrl(List<Geometry> places, Envelope extent) {
        Coordinate centre = extent.centre();
        double narrowing = Math.cos(Math.toRadians(centre.y));
        double degreesPerPixel = Math.max(
                1e-6,
                Math.max(
                        extent.getWidth() * narrowing / (WIDTH - 2 * MARGIN),
                        extent.getHeight() / (HEIGHT - 2 * MARGIN)));
        int step = Math.ceilDiv(places.stream().mapToInt(Geometry::getNumPoints).sum(), MAX_POSITIONS);
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < places.size(); i += step) {
            path.append('M');
            Geometry part = places.get(i).getGeometryN(0);
            for (Coordinate at : (part instanceof Polygon area ? area.getExteriorRing() : part).getCoordinates()) {
                path.append(Math.round(WIDTH / 2.0 + (at.x - centre.x) * narrowing / degreesPerPixel))
                        .append(' ')
                        .append(Math.round(HEIGHT / 2.0 - (at.y - centre.y) / degreesPerPixel))
                        .append(' ');
            }
            path.append(places.get(i).getDimension() == 0 ? "m-2-2h4v4h-4z" : "");
        }
        String svg = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + WIDTH + " " + HEIGHT
                + "'><path fill='none' stroke='#4a82b8' stroke-linecap='round' d='" + path + "'/></svg>";
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }
}
