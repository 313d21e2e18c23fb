package org.chancery.features.city.console.dashboard;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** A graded snapshot of the whole city, shared by all viewers. Thread-safe. */
final class CityMapSnapshot {

    /**
     * The data for rendering a layer. Buses are excluded because they move.
     *
     * @param revision changes whenever the description of one of its entities changes
     * @param grades one digit per feature
     * @param tag identifies the revision and grades; the same on all nodes
     */
    record LayerData(List<MapFeature> features, String revision, String grades, String tag) {

        /** Rivers and railways run far beyond a city. */
        private static final Set<String> FAR_REACHING = Set.of(CityVocabulary.WATER, CityVocabulary.RAILWAY);

        /** Returns the vertices of the features' convex hull, to which the map fits its camera. */
        Stream<Coordinate> outline() {
            Geometry all = new GeometryFactory()
                    .buildGeometry(features.stream()
                            .filter(feature -> !FAR_REACHING.contains(feature.type()))
                            .flatMap(feature -> feature.place().stream())
                            .toList());
            return Stream.of(all.convexHull().getCoordinates());
        }
    }

    /**
     * @param speed mean speed of the trusted detectors, in km/h
     * @param air the district with the worst air quality
     * @param power total of the meters that are not withheld, in kW
     * @param devices number of devices, excluding withheld ones
     */
    record Totals(
            OptionalDouble speed,
            long jammed,
            Optional<MapFeature> air,
            OptionalDouble power,
            long devices,
            long silent,
            long suspect,
            Optional<Instant> newest) {}

    private final CityState state;
    private final Instant time;
    private final Map<String, MapFeature> features;
    private final Map<String, List<MapFeature>> byType;
    private final Totals totals;
    private final Map<MapLayer, LayerData> layers = new ConcurrentHashMap<>();

    CityMapSnapshot(CityState state, Instant time) {
        this.state = state;
        this.time = time;
        this.features = MapFeatureGrader.gradeAll(state, time);
        this.byType =
                features().collect(Collectors.groupingBy(MapFeature::type, LinkedHashMap::new, Collectors.toList()));
        this.totals = computeTotals();
    }

    CityState state() {
        return state;
    }

    Instant time() {
        return time;
    }

    Totals totals() {
        return totals;
    }

    Optional<MapFeature> feature(String id) {
        return Optional.ofNullable(features.get(id));
    }

    Stream<MapFeature> features() {
        return features.values().stream();
    }

    Stream<MapFeature> ofType(String type) {
        return byType.getOrDefault(type, List.of()).stream();
    }

    Stream<MapFeature> inLayer(MapLayer layer) {
        return byType.keySet().stream().filter(layer::includes).flatMap(this::ofType);
    }

    /** Returns the buildings in view that have the largest footprints. */
    Stream<MapFeature> largestBuildings(Envelope view, int limit) {
        return ofType(CityVocabulary.BUILDING)
                .filter(building -> building.place()
                        .filter(place -> view.intersects(place.getEnvelopeInternal()))
                        .isPresent())
                .sorted(Comparator.comparingDouble(
                        building -> -building.place().orElseThrow().getArea()))
                .limit(limit);
    }

    /**
     * Returns where the pin of an alert or case stands. A corridor is long, so its pin stands at its worst road.
     *
     * @param devices those that raised the alert; among equally bad roads, theirs are chosen
     */
    Optional<Coordinate> pinPosition(String subject, List<String> devices) {
        return feature(subject)
                .map(feature -> feature.hasType(CityVocabulary.CORRIDOR)
                        ? worstRoad(subject, devices).orElse(feature)
                        : feature)
                .flatMap(MapFeature::place)
                .map(place -> place.getCentroid().getCoordinate());
    }

    /** Compares grades, not values, so that the pin does not jump with every reading. */
    private Optional<MapFeature> worstRoad(String corridor, List<String> devices) {
        Stream<MapFeature> reported = devices.stream()
                .flatMap(id -> feature(id).stream())
                .flatMap(device -> device.entity().links(CityVocabulary.OBSERVES).stream())
                .flatMap(id -> feature(id).stream());
        return Stream.concat(reported, ofType(CityVocabulary.ROAD))
                .filter(road -> road.trustedValue().isPresent()
                        && road.entity().links(CityVocabulary.ON_CORRIDOR).contains(corridor))
                .reduce((worst, road) -> road.grade().compareTo(worst.grade()) > 0 ? road : worst);
    }

    LayerData layerData(MapLayer layer) {
        return layers.computeIfAbsent(layer, this::buildLayer);
    }

    private LayerData buildLayer(MapLayer layer) {
        List<MapFeature> visible = inLayer(layer)
                .filter(feature ->
                        !feature.hasType(CityVocabulary.BUS) && feature.place().isPresent())
                // The base map draws roads without a detector, which are most roads of a real city.
                .filter(feature -> layer == MapLayer.BASE
                        || !feature.hasType(CityVocabulary.ROAD)
                        || feature.grade() != ConditionGrade.PLAIN)
                .toList();
        long hash = 0;
        StringBuilder grades = new StringBuilder();
        for (MapFeature feature : visible) {
            Geometry geometry = feature.place().orElseThrow(); // its hashCode covers only the bounding box
            hash = hash * 1_000_003 + Objects.hash(feature.entity(), geometry, geometry.getLength());
            grades.append(feature.grade().ordinal());
        }
        String revision = Long.toHexString(hash);
        UUID tag = UUID.nameUUIDFromBytes((revision + grades).getBytes(StandardCharsets.US_ASCII));
        return new LayerData(visible, revision, grades.toString(), tag.toString());
    }

    private Totals computeTotals() {
        List<MapFeature> devices = features()
                .filter(feature -> feature.isDevice() && !feature.entity().isPersonal())
                .toList();
        return new Totals(
                ofType(CityVocabulary.DETECTOR)
                        .filter(feature -> feature.trustedValue().isPresent())
                        .flatMap(feature ->
                                Stream.ofNullable(state.reported(feature.id()).get(CityVocabulary.SPEED)))
                        .flatMap(reading -> reading.number().stream())
                        .mapToDouble(Double::doubleValue)
                        .average(),
                ofType(CityVocabulary.ROAD)
                        .filter(feature -> feature.grade() == ConditionGrade.HIGHEST)
                        .count(),
                ofType(CityVocabulary.DISTRICT)
                        .filter(feature -> feature.trustedValue().isPresent())
                        .max(Comparator.comparing(
                                feature -> feature.trustedValue().orElseThrow())),
                ofType(CityVocabulary.METER)
                        .flatMap(feature -> feature.trustedValue().stream())
                        .mapToDouble(Double::doubleValue)
                        .reduce(Double::sum),
                devices.size(),
                devices.stream()
                        .filter(feature -> feature.grade() == ConditionGrade.SILENT)
                        .count(),
                devices.stream()
                        .filter(feature -> feature.grade() == ConditionGrade.DOUBTED)
                        .count(),
                devices.stream()
                        .flatMap(feature -> feature.amount().stream())
                        .map(MapFeature.Metric::at)
                        .max(Instant::compareTo));
    }
}
