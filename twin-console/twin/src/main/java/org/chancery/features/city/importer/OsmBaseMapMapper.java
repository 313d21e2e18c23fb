package org.chancery.features.city.importer;

import static org.chancery.features.city.importer.OsmElements.describe;
import static org.chancery.features.city.importer.OsmElements.key;
import static org.chancery.features.city.importer.OsmElements.source;
import static org.chancery.features.city.importer.OsmElements.tag;
import static org.chancery.features.city.importer.OsmElements.wayIds;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.algorithm.locate.IndexedPointInAreaLocator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Location;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.domain.v0_6.Relation;
import org.openstreetmap.osmosis.core.domain.v0_6.Way;

/** Maps OpenStreetMap's boundaries, water, parks, railways and walkways to entities. */
final class OsmBaseMapMapper {

    /** Lower levels are countries and provinces (wiki.openstreetmap.org/wiki/Key:admin_level). */
    private static final int FIRST_DISTRICT_LEVEL = 5;

    /** A boundary without a level counts as the smallest kind. */
    private static final int NO_LEVEL = 99;

    /** How many positions decide on which side of a cut outline an area lies. */
    private static final int MAX_SAMPLES = 500;

    private final ImportRows rows;
    private final OsmGeometryBuilder geometries;
    private final ExtractBounds bounds;
    private final List<Coordinate> builtUp;

    /** @param builtUp the positions of the roads and buildings */
    OsmBaseMapMapper(ImportRows rows, OsmGeometryBuilder geometries, ExtractBounds bounds, List<Coordinate> builtUp) {
        this.rows = rows;
        this.geometries = geometries;
        this.bounds = bounds;
        this.builtUp = sample(builtUp.stream().filter(bounds.box()::covers).toList());
    }

    static boolean accepts(Entity element) {
        return isBoundary(element)
                || isCoast(element)
                || areaType(element).isPresent()
                || lineType(element).isPresent();
    }

    void add(Collection<Way> ways, List<Relation> relations) {
        for (Entity element :
                Stream.<Entity>concat(ways.stream(), relations.stream()).toList()) {
            areaType(element)
                    .ifPresent(type -> rows.add(
                            source(element),
                            () -> describe(element, type, key(element))
                                    .withLocation(area(element, List.of(), builtUp))));
            lineType(element)
                    .ifPresent(type -> rows.add(
                            source(element),
                            () -> describe(element, type, key(element)).withLocation(line((Way) element))));
        }
        addSea(ways.stream().filter(OsmBaseMapMapper::isCoast).toList());
        Set<Long> borders = relations.stream()
                .filter(OsmBaseMapMapper::isBoundary)
                .flatMap(OsmElements::wayIds)
                .collect(Collectors.toSet());
        addDistricts(Stream.<Entity>concat(
                        relations.stream(), ways.stream().filter(way -> !borders.contains(way.getId())))
                .filter(OsmBaseMapMapper::isBoundary)
                .toList());
    }

    /** OpenStreetMap has no outline of the sea. It is the side of the coast that has fewer roads and buildings. */
    private void addSea(List<Way> coast) {
        List<LineString> parts = geometries.knownParts(coast.stream().map(Way::getId));
        coast.stream()
                .min(Comparator.comparing(Way::getId))
                .ifPresent(first -> rows.add(
                        source(first),
                        () -> CityEntity.of(CityVocabulary.WATER, key(first))
                                .withLocation(bounds.close(parts, List.of(), builtUp)
                                        .orElseThrow(() -> new CityImportException("coast", "")))));
    }

    /** Boundaries are nested, but an object is in only one district. So all districts come from one level. */
    private void addDistricts(List<Entity> boundaries) {
        SortedMap<Integer, Map<Entity, Geometry>> levels = new TreeMap<>();
        boundaries.stream()
                .collect(Collectors.groupingBy(OsmBaseMapMapper::level))
                .forEach((level, all) -> levels.put(level, level < FIRST_DISTRICT_LEVEL ? Map.of() : outlines(all)));
        int chosen = chooseLevel(levels);
        for (Entity boundary : boundaries) {
            int level = level(boundary);
            Geometry outline = levels.get(level).get(boundary);
            if (outline != null && level == chosen) {
                rows.add(
                        source(boundary),
                        () -> describe(boundary, CityVocabulary.DISTRICT, key(boundary))
                                .withLocation(outline));
            } else if (outline != null || level < FIRST_DISTRICT_LEVEL) {
                rows.skip(source(boundary), new CityImportException(CityImportException.OTHER_LEVEL, ""));
            }
        }
    }

    /** Returns the usable outlines of one level. Its districts do not overlap, so each lies away from the others' points. */
    private Map<Entity, Geometry> outlines(List<Entity> boundaries) {
        List<Coordinate> points = sample(boundaries.stream()
                .flatMap(this::points)
                .filter(bounds.box()::covers)
                .distinct()
                .toList());
        Map<Entity, Geometry> outlines = new LinkedHashMap<>();
        for (Entity boundary : boundaries) {
            Set<Coordinate> own = points(boundary).collect(Collectors.toSet());
            List<Coordinate> centres =
                    geometries.knownPositions(OsmElements.centreIds(boundary)).toList();
            List<Coordinate> others =
                    points.stream().filter(point -> !own.contains(point)).toList();
            try {
                outlines.put(boundary, area(boundary, centres, others));
            } catch (CityImportException problem) {
                rows.skip(source(boundary), problem);
            }
        }
        return outlines;
    }

    /** Returns the centres, and a point on each way that is not a node, because other ways end at nodes. */
    private Stream<Coordinate> points(Entity boundary) {
        Stream<Coordinate> onBorder = geometries.knownParts(wayIds(boundary)).stream()
                .flatMap(part -> IntStream.range(1, part.getNumPoints())
                        .mapToObj(i -> LineSegment.midPoint(part.getCoordinateN(i - 1), part.getCoordinateN(i)))
                        .filter(bounds.box()::covers)
                        .limit(1));
        return Stream.concat(geometries.knownPositions(OsmElements.centreIds(boundary)), onBorder);
    }

    /** Prefers the largest units that divide the city. A level that misses much of the built-up area is not used. */
    private int chooseLevel(SortedMap<Integer, Map<Entity, Geometry>> levels) {
        SortedMap<Integer, Long> covered = new TreeMap<>();
        levels.forEach((level, outlines) -> {
            if (!outlines.isEmpty()) {
                covered.put(level, countCovered(outlines.values()));
            }
        });
        long most = covered.values().stream().max(Long::compare).orElse(0L);
        covered.values().removeIf(count -> count * 2 < most);
        return covered.keySet().stream()
                .filter(level -> levels.get(level).size() > 1)
                .findFirst()
                .orElse(covered.isEmpty() ? NO_LEVEL : covered.lastKey());
    }

    private long countCovered(Collection<Geometry> outlines) {
        List<IndexedPointInAreaLocator> areas = outlines.stream()
                .filter(outline -> !outline.isEmpty())
                .map(IndexedPointInAreaLocator::new)
                .toList();
        return builtUp.stream()
                .filter(at -> areas.stream().anyMatch(area -> area.locate(at) != Location.EXTERIOR))
                .count();
    }

    /** Returns the whole area, or its part within the extract. If neither is possible, the error names what is missing. */
    private Geometry area(Entity element, List<Coordinate> inside, List<Coordinate> outside) {
        Optional<Geometry> part = geometries.isComplete(element)
                ? Optional.empty()
                : bounds.close(geometries.knownParts(wayIds(element).distinct()), inside, outside);
        return part.orElseGet(() -> geometries.outline(element));
    }

    private Geometry line(Way way) {
        List<LineString> parts = geometries.knownParts(wayIds(way));
        return parts.isEmpty() ? geometries.line(OsmElements.nodeIds(way)) : ImportRows.GEOMETRIES.buildGeometry(parts);
    }

    private static <T> List<T> sample(List<T> all) {
        int step = Math.max(1, Math.ceilDiv(all.size(), MAX_SAMPLES));
        return IntStream.range(0, Math.ceilDiv(all.size(), step))
                .mapToObj(i -> all.get(i * step))
                .toList();
    }

    private static Optional<String> areaType(Entity element) {
        if (tag(element, "natural").equals("water")
                || tag(element, "waterway").equals("riverbank")
                || tag(element, "landuse").equals("reservoir")) {
            return Optional.of(CityVocabulary.WATER);
        }
        boolean green = tag(element, "leisure").matches("park|garden")
                || tag(element, "landuse").matches("forest|recreation_ground|village_green")
                || tag(element, "natural").equals("wood");
        return green ? Optional.of(CityVocabulary.PARK) : Optional.empty();
    }

    /** The map shows only what is above ground. */
    private static Optional<String> lineType(Entity element) {
        if (!(element instanceof Way) || !tag(element, "tunnel").matches("|no|building_passage")) {
            return Optional.empty();
        }
        if (tag(element, "railway").matches("rail|light_rail|narrow_gauge|monorail|subway|tram")) {
            return Optional.of(CityVocabulary.RAILWAY);
        }
        if (tag(element, "highway").matches("pedestrian|service|footway|cycleway|path|steps|track")
                && !tag(element, "name").isEmpty()) {
            return Optional.of(CityVocabulary.WALKWAY);
        }
        return tag(element, "waterway").matches("river|canal|stream")
                        && areaType(element).isEmpty()
                ? Optional.of(CityVocabulary.WATER)
                : Optional.empty();
    }

    private static boolean isCoast(Entity element) {
        return element instanceof Way && tag(element, "natural").equals("coastline");
    }

    /** An open or unnamed way with this tag is only a piece of a relation's border. */
    private static boolean isBoundary(Entity element) {
        return tag(element, "boundary").equals("administrative")
                && (!(element instanceof Way way)
                        || way.getWayNodes().size() > 1
                                && way.isClosed()
                                && !tag(way, "name").isEmpty());
    }

    private static int level(Entity boundary) {
        String level = tag(boundary, "admin_level");
        return level.matches("\\d\\d?") ? Integer.parseInt(level) : NO_LEVEL;
    }
}
