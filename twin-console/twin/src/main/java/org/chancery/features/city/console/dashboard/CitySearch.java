package org.chancery.features.city.console.dashboard;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.value.TypedText;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;

/** Finds entities of all layers by a part of their names, address or id. Ignores case, accents, spaces and separators. */
final class CitySearch {

    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");

    /**
     * Each list has the shortest names first, so that an exact match comes before longer ones.
     *
     * @param streets one road of each street
     * @param places districts, parks, buildings and all other entities
     */
    record Result(List<MapFeature> streets, List<MapFeature> devices, List<MapFeature> places) {

        boolean isEmpty() {
            return streets.isEmpty() && devices.isEmpty() && places.isEmpty();
        }
    }

    private final String term;

    CitySearch(String text) {
        term = fold(text);
    }

    boolean matches(String text) {
        return !term.isEmpty() && fold(text).contains(term);
    }

    /** @param language for the order; names match in both languages */
    Result find(CityMapSnapshot snapshot, String language) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<String> streetNames = new HashSet<>();
        snapshot.features()
                .filter(feature -> texts(feature).distinct().anyMatch(this::matches))
                .sorted(Comparator.comparing(
                        feature -> feature.entity().name(language).length()))
                .forEach(feature -> {
                    if (!feature.isStreet()) {
                        (isEquipment(feature, snapshot.domains()) ? result.devices() : result.places()).add(feature);
                    } else if (streetNames.add(feature.entity().name(language))) {
                        result.streets().add(feature);
                    }
                });
        return result;
    }

    /** Imported equipment, such as a signal, has no reporting period until it is connected. */
    private static boolean isEquipment(MapFeature feature, CityDomains domains) {
        return domains.type(feature.type())
                .map(type -> type.source().isPresent() || type.layer().equals(MapLayer.FACILITIES))
                .orElse(true);
    }

    /** The start of an id is the same for all entities of a type, so it counts only if the user typed it. */
    private Stream<String> texts(MapFeature feature) {
        String id = feature.id();
        Stream<String> otherNames = feature.entity().value(CityVocabulary.ALTERNATE_NAME).stream()
                .flatMap(names -> Stream.of(names.toString().split(";")));
        Stream<String> usual = Stream.of(
                feature.entity().name("en"),
                feature.entity().name("zh-CN"),
                feature.entity()
                        .value(CityVocabulary.STREET_ADDRESS)
                        .map(String::valueOf)
                        .orElse(""),
                term.startsWith("urn:") ? id : id.substring(id.lastIndexOf(':') + 1));
        return Stream.concat(usual, otherNames);
    }

    private static String fold(String text) {
        return ACCENTS.matcher(Normalizer.normalize(TypedText.toSearchTerm(text), Normalizer.Form.NFD))
                .replaceAll("");
    }
}
