package org.chancery.features.city.importer;

import static org.chancery.features.city.importer.OsmElements.describe;
import static org.chancery.features.city.importer.OsmElements.dropUnusedTags;
import static org.chancery.features.city.importer.OsmElements.findTag;
import static org.chancery.features.city.importer.OsmElements.key;
import static org.chancery.features.city.importer.OsmElements.nodeIds;
import static org.chancery.features.city.importer.OsmElements.quantity;
import static org.chancery.features.city.importer.OsmElements.source;
import static org.chancery.features.city.importer.OsmElements.tag;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.openstreetmap.osmosis.core.domain.v0_6.Bound;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.domain.v0_6.Node;
import org.openstreetmap.osmosis.core.domain.v0_6.Relation;
import org.openstreetmap.osmosis.core.domain.v0_6.Way;

/**
 * Reads buildings, schools, roads for cars and traffic signals from OpenStreetMap, and the elements that {@link
 * OsmBaseMapMapper} needs. It reads the file three times, so that it keeps only the ways and nodes that those use.
 */
final class OsmReader {

    private static final Pattern HIGHWAYS = Pattern.compile(
            "(motorway|trunk|primary|secondary|tertiary)(_link)?|unclassified|residential|living_street|busway");
    private static final Pattern MAIN_ROADS = Pattern.compile("motorway|trunk|primary|secondary");
    private static final double METRES_PER_LEVEL = 3;
    /** One direction of a way between two junctions. */
    private record RoadSection(Way way, String key, List<Long> nodeIds) {}

    private final CityFile file;
    private final ImportRows rows;
    private final List<Relation> areas = new ArrayList<>();
    private final Map<Long, Way> ways = new LinkedHashMap<>();
    private final Set<Long> signals = new HashSet<>();

    /** The nodes that the ways use; the value is null for one that the file lacks. */
    private final Map<Long, Coordinate> positions = new HashMap<>();

    private final OsmGeometryBuilder geometries = new OsmGeometryBuilder(ways, positions);

    /** The area that the file says it covers; has no extent if the file does not say. */
    private final Envelope bounds = new Envelope();

    private long references;

    OsmReader(CityFile file, ImportRows rows) {
        this.file = file;
        this.rows = rows;
    }

    void read() throws IOException {
        OsmElementSource source = new OsmElementSource(file);
        source.forEach(Entity.class, element -> {
            if (element instanceof Relation relation) {
                collectArea(relation);
            } else if (element instanceof Bound box) {
                bounds.init(box.getLeft(), box.getRight(), box.getBottom(), box.getTop());
            }
        });
        Set<Long> outlines = areas.stream().flatMap(OsmElements::wayIds).collect(Collectors.toSet());
        source.forEach(Way.class, way -> {
            if (isBuilding(way)
                    || isSchool(way)
                    || isRoad(way)
                    || OsmBaseMapMapper.accepts(way)
                    || outlines.contains(way.getId())) {
                countReferences(way.getWayNodes().size());
                dropUnusedTags(way);
                ways.put(way.getId(), way);
                nodeIds(way).forEach(node -> positions.put(node, null));
            }
        });
        source.forEach(Node.class, this::collectNode);
        areas.stream() // many areas can share one way
                .flatMap(OsmElements::wayIds)
                .filter(ways::containsKey)
                .forEach(id -> countReferences(ways.get(id).getWayNodes().size()));
        ways.values().forEach(this::addSite);
        areas.forEach(this::addSite);
        addRoads();
        List<Coordinate> builtUp = ways.values().stream()
                .filter(way -> isRoad(way) || isBuilding(way))
                .flatMap(geometries::knownPositions)
                .toList();
        if (bounds.isNull()) {
            builtUp.forEach(bounds::expandToInclude);
        }
        new OsmBaseMapMapper(rows, geometries, new ExtractBounds(bounds), builtUp).add(ways.values(), areas);
    }

    private void collectArea(Relation relation) {
        if (tag(relation, "type").matches("multipolygon|boundary")
                && (isBuilding(relation) || isSchool(relation) || OsmBaseMapMapper.accepts(relation))) {
            countReferences(relation.getMembers().size());
            dropUnusedTags(relation);
            areas.add(relation);
            OsmElements.centreIds(relation).forEach(node -> positions.put(node, null));
        }
    }

    private void countReferences(int count) {
        references += count;
        file.limits().checkPositions(references);
        ImportRows.checkCount(ways.size() + areas.size());
    }

    private void collectNode(Node node) {
        Coordinate position = new Coordinate(node.getLongitude(), node.getLatitude());
        positions.replace(node.getId(), position);
        boolean signal = tag(node, "highway").equals("traffic_signals") && signals.add(node.getId());
        if (signal || isSchool(node)) {
            dropUnusedTags(node);
            rows.add(
                    source(node),
                    () -> describe(node, signal ? CityVocabulary.SIGNAL : CityVocabulary.SCHOOL, key(node))
                            .withLocation(ImportRows.GEOMETRIES.createPoint(position)));
        }
    }

    private void addSite(Entity element) {
        if (isBuilding(element)) {
            rows.add(source(element), () -> {
                CityEntity building = describe(element, CityVocabulary.BUILDING, key(element))
                        .withLocation(geometries.outline(element));
                return quantity(element, "height")
                        .or(() -> quantity(element, "building:levels").map(levels -> levels * METRES_PER_LEVEL))
                        .map(height -> building.withProperty(CityVocabulary.HEIGHT, height))
                        .orElse(building);
            });
        }
        if (isSchool(element)) {
            rows.add(
                    source(element),
                    () -> describe(element, CityVocabulary.SCHOOL, key(element))
                            .withLocation(geometries.outline(element).getCentroid()));
        }
    }

    private void addRoads() {
        List<Way> roads = ways.values().stream().filter(OsmReader::isRoad).toList();
        Set<Long> seen = new HashSet<>(signals);
        Set<Long> junctions = new HashSet<>();
        roads.forEach(
                way -> nodeIds(way).stream().filter(node -> !seen.add(node)).forEach(junctions::add));
        List<RoadSection> sections =
                roads.stream().flatMap(way -> split(way, junctions).stream()).toList();
        Map<Long, List<RoadSection>> byStart = sections.stream()
                .collect(Collectors.groupingBy(section -> section.nodeIds().getFirst()));
        for (RoadSection section : sections) {
            List<RoadSection> next = byStart.getOrDefault(section.nodeIds().getLast(), List.of());
            countReferences(next.size());
            rows.add(source(section.way()), () -> toRoad(section, next));
        }
    }

    private static List<RoadSection> split(Way way, Set<Long> junctions) {
        String oneWay = tag(way, "oneway");
        boolean implied =
                tag(way, "highway").equals("motorway") || tag(way, "junction").equals("roundabout");
        boolean forwardOnly = oneWay.matches("yes|true|1") || oneWay.isEmpty() && implied;
        List<Long> nodeIds = nodeIds(way);
        List<RoadSection> sections = new ArrayList<>();
        // Named after their first node, so that a new junction renames no other section. A loop can start two there.
        Set<String> used = new HashSet<>();
        UnaryOperator<String> name = node -> key(way) + "-" + node + (used.add(node) ? "" : "-" + sections.size());
        for (int start = 0, end = 1; end < nodeIds.size(); end++) {
            if (end == nodeIds.size() - 1 || junctions.contains(nodeIds.get(end))) {
                List<Long> part = nodeIds.subList(start, end + 1);
                if (!oneWay.equals("-1")) {
                    sections.add(new RoadSection(way, name.apply(part.getFirst().toString()), part));
                }
                if (!forwardOnly) {
                    sections.add(new RoadSection(way, name.apply(part.getLast() + "r"), part.reversed()));
                }
                start = end;
            }
        }
        return sections;
    }

    private CityEntity toRoad(RoadSection section, List<RoadSection> next) {
        long end = section.nodeIds().getLast();
        CityEntity road = describe(section.way(), CityVocabulary.ROAD, section.key())
                .withLocation(geometries.line(section.nodeIds()))
                .withProperty(
                        CityVocabulary.ROAD_CLASS,
                        MAIN_ROADS.matcher(tag(section.way(), "highway")).matches() ? "main" : "local")
                .withLinks(
                        CityVocabulary.ENDS_AT,
                        signals.contains(end)
                                ? List.of(CityVocabulary.id(CityVocabulary.SIGNAL, "osm-n" + end))
                                : List.of())
                .withLinks(
                        CityVocabulary.NEXT_ROADS,
                        next.stream()
                                .filter(other -> !other.nodeIds().reversed().equals(section.nodeIds()))
                                .map(other -> CityVocabulary.id(CityVocabulary.ROAD, other.key()))
                                .toList());
        return quantity(section.way(), "maxspeed")
                .map(speed -> SumoNetworkReader.withSpeedLimit(road, speed))
                .orElse(road);
    }

    private static boolean isBuilding(Entity element) {
        return findTag(element, "building").filter(value -> !value.equals("no")).isPresent();
    }

    private static boolean isSchool(Entity element) {
        return List.of("school", "kindergarten").contains(tag(element, "amenity"));
    }

    private static boolean isRoad(Way way) {
        return HIGHWAYS.matcher(tag(way, "highway")).matches()
                && !tag(way, "area").equals("yes");
    }
}
