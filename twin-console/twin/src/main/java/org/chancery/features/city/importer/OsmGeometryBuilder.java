package org.chancery.features.city.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.operation.polygonize.Polygonizer;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.domain.v0_6.Way;

/**
 * Builds the lines and outlines of OpenStreetMap elements.
 *
 * @param positions by node id; the value is null for a node that the file lacks
 */
record OsmGeometryBuilder(Map<Long, Way> ways, Map<Long, Coordinate> positions) {

    /** @throws CityImportException if the file lacks a part of the outline, or its rings are not closed */
    Geometry outline(Entity element) {
        if (element instanceof Way way) {
            LineString ring = line(OsmElements.nodeIds(way));
            if (!ring.isClosed() || ring.getNumPoints() < 4) {
                throw new CityImportException("not-closed", "");
            }
            return ImportRows.GEOMETRIES.createPolygon(ring.getCoordinates());
        }
        Polygonizer polygons = new Polygonizer(true);
        OsmElements.wayIds(element)
                .distinct()
                .forEach(id -> polygons.add((Geometry) line(OsmElements.nodeIds(Optional.ofNullable(ways.get(id))
                        .orElseThrow(() -> new CityImportException("incomplete", "way/" + id))))));
        if (!polygons.getDangles().isEmpty() || !polygons.getInvalidRingLines().isEmpty()) {
            throw new CityImportException("not-closed", "");
        }
        return polygons.getGeometry().norm(); // otherwise each import could start its rings elsewhere
    }

    /** @throws CityImportException if the file lacks one of the nodes */
    LineString line(List<Long> nodeIds) {
        if (nodeIds.size() < 2) {
            throw new CityImportException("not-closed", "");
        }
        return ImportRows.GEOMETRIES.createLineString(nodeIds.stream()
                .map(id -> Optional.ofNullable(positions.get(id))
                        .orElseThrow(() -> new CityImportException("incomplete", "node/" + id)))
                .toArray(Coordinate[]::new));
    }

    /** Returns whether the file has all of the element's ways, and all of their nodes. */
    boolean isComplete(Entity element) {
        return OsmElements.wayIds(element)
                .map(ways::get)
                .allMatch(way -> way != null
                        && knownPositions(way).count() == way.getWayNodes().size());
    }

    Stream<Coordinate> knownPositions(Way way) {
        return knownPositions(OsmElements.nodeIds(way).stream());
    }

    Stream<Coordinate> knownPositions(Stream<Long> nodeIds) {
        return nodeIds.map(positions::get).filter(Objects::nonNull);
    }

    /** Returns the parts of these ways that the file has. */
    List<LineString> knownParts(Stream<Long> wayIds) {
        List<LineString> parts = new ArrayList<>();
        wayIds.map(ways::get).filter(Objects::nonNull).map(OsmElements::nodeIds).forEach(nodeIds -> {
            for (int start = 0, end = 0; end <= nodeIds.size(); end++) {
                if (end == nodeIds.size() || positions.get(nodeIds.get(end)) == null) {
                    if (end - start > 1) {
                        parts.add(line(nodeIds.subList(start, end)));
                    }
                    start = end + 1;
                }
            }
        });
        return parts;
    }
}
