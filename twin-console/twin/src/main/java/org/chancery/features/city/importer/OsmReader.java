package org.chancery.features.city.importer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.operation.polygonize.Polygonizer;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.domain.v0_6.EntityType;
import org.openstreetmap.osmosis.core.domain.v0_6.Node;
import org.openstreetmap.osmosis.core.domain.v0_6.Relation;
import org.openstreetmap.osmosis.core.domain.v0_6.RelationMember;
import org.openstreetmap.osmosis.core.domain.v0_6.Tag;
import org.openstreetmap.osmosis.core.domain.v0_6.Way;
import org.openstreetmap.osmosis.core.domain.v0_6.WayNode;

/**
 * Reads buildings, schools, roads for cars and traffic signals from OpenStreetMap. It reads the file three times, so that
 * it keeps only the ways and nodes that those use.
 */
final class OsmReader {

    private static final Pattern HIGHWAYS = Pattern.compile(
            "(motorway|trunk|primary|secondary|tertiary)(_link)?|unclassified|residential|living_street|busway");
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,3}(?:\\.\\d+)?) ?(m|km/h|mph)?");
    private static final double METRES_PER_LEVEL = 3;
    private static final double KILOMETRES_PER_MILE = 1.609;

    /** The tags that this class reads. All others are dropped, which bounds the memory and time per element. */
    private static final Pattern USED_TAGS =
            Pattern.compile("type|building(:levels)?|height|amenity|highway|area|oneway"
                    + "|junction|maxspeed|name(:zh|:en)?|addr:(street|housenumber)");

    /** OpenStreetMap's own limit, in characters. */
    private static final int MAX_TAG_LENGTH = 255;

    /** One direction of a way between two junctions. */
    private record RoadSection(Way way, String key, List<Long> nodeIds) {}

    private final CityFile file;
    private final ImportRows rows;
    private final List<Relation> areas = new ArrayList<>();
    private final Map<Long, Way> ways = new LinkedHashMap<>();
    private final Set<Long> signals = new HashSet<>();

    /** The nodes that the ways use; the value is null for one that the file lacks. */
    private final Map<Long, Coordinate> positions = new HashMap<>();

    private long references;

    OsmReader(CityFile file, ImportRows rows) {
        this.file = file;
        this.rows = rows;
    }

    void read() throws IOException {
        OsmElementSource source = new OsmElementSource(file);
        source.forEach(Relation.class, this::collectArea);
        Set<Long> outlines = areas.stream().flatMap(OsmReader::memberWays).collect(Collectors.toSet());
        source.forEach(Way.class, way -> {
            if (isBuilding(way) || isSchool(way) || isRoad(way) || outlines.contains(way.getId())) {
                countReferences(way.getWayNodes().size());
                dropUnusedTags(way);
                ways.put(way.getId(), way);
                nodeIds(way).forEach(node -> positions.put(node, null));
            }
        });
        source.forEach(Node.class, this::collectNode);
        areas.stream() // many areas can share one way
                .flatMap(OsmReader::memberWays)
                .filter(ways::containsKey)
                .forEach(id -> countReferences(ways.get(id).getWayNodes().size()));
        ways.values().forEach(way -> addSite(way, () -> outline(way)));
        areas.forEach(area -> addSite(area, () -> outline(area)));
        addRoads();
    }

    private void collectArea(Relation relation) {
        if (tag(relation, "type").equals("multipolygon") && (isBuilding(relation) || isSchool(relation))) {
            countReferences(relation.getMembers().size());
            dropUnusedTags(relation);
            areas.add(relation);
        }
    }

    private static void dropUnusedTags(Entity element) {
        Map<String, Tag> used = new HashMap<>();
        for (Tag tag : element.getTags()) {
            if (USED_TAGS.matcher(tag.getKey()).matches()) {
                if (tag.getValue().codePoints().count() > MAX_TAG_LENGTH) {
                    throw new CityImportException(
                            "unreadable",
                            "%s: %s has more than %d characters"
                                    .formatted(label(element), tag.getKey(), MAX_TAG_LENGTH));
                }
                used.putIfAbsent(tag.getKey(), tag);
            }
        }
        element.getTags().clear();
        element.getTags().addAll(used.values());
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

    private void addSite(Entity element, Supplier<Geometry> outline) {
        if (isBuilding(element)) {
            rows.add(source(element), () -> {
                CityEntity building =
                        describe(element, CityVocabulary.BUILDING, key(element)).withLocation(outline.get());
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
                            .withLocation(outline.get().getCentroid()));
        }
    }

    private Geometry outline(Way way) {
        LineString ring = line(nodeIds(way));
        if (!ring.isClosed() || ring.getNumPoints() < 4) {
            throw new CityImportException("not-closed", "");
        }
        return ImportRows.GEOMETRIES.createPolygon(ring.getCoordinates());
    }

    private Geometry outline(Relation area) {
        Polygonizer polygons = new Polygonizer(true);
        memberWays(area)
                .distinct()
                .forEach(id -> polygons.add((Geometry) line(nodeIds(Optional.ofNullable(ways.get(id))
                        .orElseThrow(() -> new CityImportException("incomplete", "way/" + id))))));
        if (!polygons.getDangles().isEmpty() || !polygons.getInvalidRingLines().isEmpty()) {
            throw new CityImportException("not-closed", "");
        }
        return polygons.getGeometry().norm(); // otherwise each import could start its rings elsewhere
    }

    private LineString line(List<Long> nodeIds) {
        if (nodeIds.size() < 2) {
            throw new CityImportException("not-closed", "");
        }
        return ImportRows.GEOMETRIES.createLineString(nodeIds.stream()
                .map(id -> Optional.ofNullable(positions.get(id))
                        .orElseThrow(() -> new CityImportException("incomplete", "node/" + id)))
                .toArray(Coordinate[]::new));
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
                .withLocation(line(section.nodeIds()))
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

    private static CityEntity describe(Entity element, String type, String key) {
        CityEntity entity = CityEntity.of(type, key);
        String address = address(element);
        String name = findTag(element, "name").orElse(address);
        if (!name.isEmpty()) {
            entity = entity.withName(
                    findTag(element, "name:zh").orElse(name),
                    findTag(element, "name:en").orElse(name));
        }
        return address.isEmpty() ? entity : entity.withProperty(CityVocabulary.STREET_ADDRESS, address);
    }

    /** Writes a Chinese address as registers do, so that companies and parcels find their building. */
    private static String address(Entity element) {
        String street = tag(element, "addr:street");
        String number = tag(element, "addr:housenumber");
        if (street.isEmpty() || number.isEmpty()) {
            return "";
        }
        return street.matches(".*\\p{IsHan}") ? street + number.replaceFirst("\\d$", "$0号") : street + " " + number;
    }

    /** Returns metres or km/h; empty for free text such as {@code DE:urban}. */
    private static Optional<Double> quantity(Entity element, String key) {
        return findTag(element, key)
                .map(QUANTITY::matcher)
                .filter(Matcher::matches)
                .map(match ->
                        Double.parseDouble(match.group(1)) * ("mph".equals(match.group(2)) ? KILOMETRES_PER_MILE : 1));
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

    private static Stream<Long> memberWays(Relation relation) {
        return relation.getMembers().stream()
                .filter(member -> member.getMemberType() == EntityType.Way)
                .map(RelationMember::getMemberId);
    }

    private static List<Long> nodeIds(Way way) {
        return way.getWayNodes().stream().map(WayNode::getNodeId).toList();
    }

    /** Returns the element's path on openstreetmap.org, such as {@code way/12}. */
    private static String label(Entity element) {
        return element.getType().name().toLowerCase(Locale.ROOT) + "/" + element.getId();
    }

    private static RowSource source(Entity element) {
        return new RowSource(label(element), key(element), findTag(element, "name").orElse(address(element)));
    }

    private static String key(Entity element) {
        return "osm-" + label(element).charAt(0) + element.getId();
    }

    private static String tag(Entity element, String key) {
        return findTag(element, key).orElse("");
    }

    private static Optional<String> findTag(Entity element, String key) {
        return element.getTags().stream()
                .filter(tag -> tag.getKey().equals(key))
                .map(Tag::getValue)
                .findFirst();
    }
}
