package org.chancery.features.city.console.dashboard;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.SensorReading;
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

    /** @param devices number of devices, excluding withheld ones */
    record Totals(long devices, long silent, long suspect, Optional<Instant> newest) {}

    /** @param extreme the feature with the highest value, or the lowest for a minimum */
    record FigureValue(double value, MapFeature extreme) {}

    private final CityDomains domains;
    private final CityState state;
    private final Instant time;
    private final Map<String, MapFeature> features;
    private final Map<String, List<MapFeature>> byType;
    private final Totals totals;
    private final Map<String, LayerData> layers = new ConcurrentHashMap<>();
    private final Map<CityDomain.Figure, Optional<FigureValue>> figures = new ConcurrentHashMap<>();

    CityMapSnapshot(CityState state, Instant time) {
        this.domains = state.domains();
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

    CityDomains domains() {
        return domains;
    }

    String layerOf(String type) {
        return MapLayer.forType(domains, type);
    }

    Stream<MapFeature> inLayer(String layer) {
        return byType.keySet().stream()
                .filter(type -> MapLayer.includes(domains, layer, type))
                .flatMap(this::ofType);
    }

    /** Returns what a layer's legend counts, without those that share another's grade, as detectors do their road's. */
    Stream<MapFeature> counted(String layer) {
        return inLayer(layer).filter(this::isCounted);
    }

    boolean isCounted(MapFeature feature) {
        return domains.type(feature.type())
                .filter(CityDomain.Type::hideInLegend)
                .isEmpty();
    }

    /** Returns the layers that the user can choose. */
    List<String> offeredLayers() {
        return domains.all().layers().entrySet().stream()
                .filter(layer -> !layer.getValue().hideIfEmpty()
                        || inLayer(layer.getKey()).findAny().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the city has a device for a figure: one of its types, or one that gives such a place its value. */
    boolean hasDeviceFor(CityDomain.Figure figure) {
        boolean ofPlaces = figure.types().stream()
                .anyMatch(type -> domains.reading(type, figure.attribute()).isEmpty());
        return byType.keySet().stream()
                .filter(type -> figure.types().contains(type)
                        || ofPlaces && layerOf(type).equals(figure.layer()))
                .anyMatch(type -> domains.reading(type, figure.attribute()).isPresent());
    }

    /** Returns a figure over the features whose readings are trusted and recent; empty if there are none. */
    Optional<FigureValue> figure(CityDomain.Figure figure) {
        return figures.computeIfAbsent(figure, _ -> {
            List<FigureValue> values = figure.types().stream()
                    .flatMap(this::ofType)
                    .flatMap(feature ->
                            trustedValue(feature, figure.attribute())
                                    .map(value -> new FigureValue(value, feature))
                                    .stream())
                    .toList();
            return values.stream()
                    .max(Comparator.comparing(
                            it -> figure.statistic() == CityDomain.Statistic.MIN ? -it.value() : it.value()))
                    .map(first -> new FigureValue(
                            figure.statistic()
                                    .of(values.stream().map(FigureValue::value).toList()),
                            first.extreme()));
        });
    }

    private Optional<Double> trustedValue(MapFeature feature, String attribute) {
        return feature.trustedValue()
                .flatMap(shown -> feature.amount().orElseThrow().attribute().equals(attribute)
                        ? Optional.of(shown)
                        : Optional.ofNullable(state.reported(feature.id()).get(attribute))
                                .flatMap(SensorReading::number));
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

    LayerData layerData(String layer) {
        return layers.computeIfAbsent(layer, this::buildLayer);
    }

    /** Returns several layers as one, which is not cached because there are many combinations. */
    LayerData layerData(List<String> keys) {
        List<LayerData> parts = keys.stream().map(this::layerData).toList();
        return parts.size() == 1
                ? parts.getFirst()
                : new LayerData(
                        parts.stream().flatMap(part -> part.features().stream()).toList(),
                        parts.stream().map(LayerData::revision).collect(Collectors.joining("-")),
                        parts.stream().map(LayerData::grades).collect(Collectors.joining()),
                        parts.stream().map(LayerData::tag).collect(Collectors.joining("-")));
    }

    private LayerData buildLayer(String layer) {
        List<MapFeature> visible = inLayer(layer)
                .filter(feature ->
                        !feature.hasType(CityVocabulary.BUS) && feature.place().isPresent())
                // The base map draws roads without a detector, which are most roads of a real city.
                .filter(feature -> layer.equals(MapLayer.BASE)
                        || !feature.hasType(CityVocabulary.ROAD)
                        || feature.grade() != ConditionGrade.PLAIN)
                .toList();
        long hash = 0;
        StringBuilder grades = new StringBuilder();
        for (MapFeature feature : visible) {
            Geometry geometry = feature.place().orElseThrow(); // its hashCode covers only the bounding box
            // An observed entity changes with every reading, which must not make browsers load the shapes again.
            Object description = domains.isFrom(feature.type(), CityDomain.Source.NGSI_LD)
                    ? Arrays.asList(
                            feature.id(),
                            feature.entity().attributes().get(CityVocabulary.NAME),
                            feature.entity().isPersonal())
                    : feature.entity();
            hash = hash * 1_000_003 + Objects.hash(description, geometry, geometry.getLength());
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
