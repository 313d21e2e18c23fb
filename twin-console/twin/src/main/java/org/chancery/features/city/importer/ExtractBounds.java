package org.chancery.features.city.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.locationtech.jts.algorithm.locate.IndexedPointInAreaLocator;
import org.locationtech.jts.dissolve.LineDissolver;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Location;
import org.locationtech.jts.geom.PrecisionModel;
import org.locationtech.jts.geom.util.LineStringExtracter;
import org.locationtech.jts.operation.distance.DistanceOp;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.polygonize.Polygonizer;

/**
 * The rectangle that a map extract covers. An extract has only a part of a large area's outline, such as a district's
 * or the coast's. That part divides the rectangle into two sides, and one of them is the area.
 */
record ExtractBounds(Envelope box) {

    /** An outline that ends further from the edge, as a share of the shorter side, is broken and was not cut. */
    private static final double MAX_GAP = 0.25;

    private static final int MAX_LOOSE_ENDS = 200;

    /** Rounding to OpenStreetMap's seven decimals makes the lines meet the edge exactly. */
    private static final PrecisionModel GRID = new PrecisionModel(1e7);

    /**
     * Closes a cut outline along the edge. Most of the given positions must agree on the side.
     *
     * @param inside positions that are probably in the area
     * @param outside positions that are probably not in it
     * @return empty if the outline is broken, the side is unknown, or the area lies outside the rectangle
     */
    Optional<Geometry> close(List<LineString> parts, List<Coordinate> inside, List<Coordinate> outside) {
        if (box.getArea() == 0) {
            return Optional.empty();
        }
        Geometry whole = ImportRows.GEOMETRIES.toGeometry(box);
        return extendToEdge(parts, whole.getBoundary()).flatMap(outline -> {
            Geometry within =
                    LineStringExtracter.getGeometry(OverlayNG.overlay(outline, whole, OverlayNG.INTERSECTION, GRID));
            Polygonizer alternateFaces = new Polygonizer(true);
            alternateFaces.add(OverlayNG.overlay(whole.getBoundary(), within, OverlayNG.UNION, GRID));
            Geometry side = alternateFaces.getGeometry();
            long votes = balance(side, inside) - balance(side, outside);
            Geometry area = votes > 0 ? side : OverlayNG.overlay(whole, side, OverlayNG.DIFFERENCE, GRID);
            return votes == 0 || area.isEmpty() ? Optional.empty() : Optional.of(area.norm());
        });
    }

    /** Joins each loose end to the nearest point of the edge, because the next node lay outside the extract. */
    private Optional<Geometry> extendToEdge(List<LineString> parts, Geometry edge) {
        if (parts.stream().allMatch(part -> part.getLength() == 0)) {
            return Optional.of(ImportRows.GEOMETRIES.createLineString());
        }
        Geometry outline = LineDissolver.dissolve(ImportRows.GEOMETRIES.buildGeometry(parts));
        Coordinate[] ends = outline.getBoundary().getCoordinates();
        if (ends.length > MAX_LOOSE_ENDS || !outline.isSimple()) { // crossings could multiply the positions
            return Optional.empty();
        }
        List<LineString> lines = new ArrayList<>(parts);
        for (Coordinate end : ends) {
            Coordinate[] gap = DistanceOp.nearestPoints(ImportRows.GEOMETRIES.createPoint(end), edge);
            if (box.covers(end)) {
                if (end.distance(gap[1]) > MAX_GAP * box.minExtent()) {
                    return Optional.empty();
                }
                lines.add(ImportRows.GEOMETRIES.createLineString(gap));
            }
        }
        return Optional.of(ImportRows.GEOMETRIES.buildGeometry(lines));
    }

    /** Returns how many more of the positions lie on this side than on the other. */
    private long balance(Geometry side, List<Coordinate> positions) {
        IndexedPointInAreaLocator locator = new IndexedPointInAreaLocator(side);
        return positions.stream()
                .filter(box::covers)
                .mapToLong(at -> locator.locate(at) == Location.EXTERIOR ? -1 : 1)
                .sum();
    }
}
