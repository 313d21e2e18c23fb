package org.chancery.features.city.console.dashboard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.dissolve.LineDissolver;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** Builds the names that the map writes along streets and rivers, and on districts, lakes and parks, as GeoJSON. */
final class MapLabelBuilder {

    private static final Set<String> TYPES = Set.of(
            CityVocabulary.ROAD,
            CityVocabulary.WALKWAY,
            CityVocabulary.WATER,
            CityVocabulary.PARK,
            CityVocabulary.DISTRICT);

    private record Label(String type, String name, int dimension) {}

    private MapLabelBuilder() {}

    /** @param features each must have a place */
    static Map<String, Object> build(List<MapFeature> features, String language) {
        Map<Label, List<Geometry>> places = features.stream()
                .filter(feature -> TYPES.contains(feature.type())
                        && (feature.isNamed() || feature.hasType(CityVocabulary.DISTRICT)))
                .collect(Collectors.groupingBy(
                        feature -> new Label(
                                feature.type(),
                                feature.entity().name(language),
                                feature.place().orElseThrow().getDimension()),
                        Collectors.mapping(feature -> feature.place().orElseThrow(), Collectors.toList())));
        return GeoJsonBuilder.collection(
                places.entrySet().stream().flatMap(label -> toFeatures(label.getKey(), label.getValue())), Map.of());
    }

    /** A street's sections and directions are joined, because one section is often shorter than the name. */
    private static Stream<Map<String, Object>> toFeatures(Label label, List<Geometry> places) {
        Stream<Geometry> anchors = label.dimension() == 1
                ? Stream.of(LineDissolver.dissolve(new GeometryFactory().buildGeometry(places)))
                : places.stream()
                        .map(area -> area.contains(area.getCentroid()) ? area.getCentroid() : area.getInteriorPoint());
        boolean minor = label.type().equals(CityVocabulary.WALKWAY)
                || label.type().equals(CityVocabulary.ROAD) && places.size() == 1; // named only at close range
        return anchors.map(anchor -> GeoJsonBuilder.feature(
                Optional.of(anchor), Map.of("type", label.type(), "name", label.name(), "minor", minor)));
    }
}
