package org.chancery.features.city.importer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;

/**
 * Maps a CSV row or a GeoJSON feature's properties to an entity. Unknown columns are ignored, because a cadastre's export
 * may name owners, and the journal is permanent.
 *
 * @param columns returns a column's text, which is empty if there is none
 */
record ColumnMapper(UnaryOperator<String> columns) {

    private static final int MAX_TEXT_LENGTH = 200;
    private static final List<String> TEXTS = List.of(
            CityVocabulary.NAME,
            CityVocabulary.STREET_ADDRESS,
            CityVocabulary.USE,
            CityVocabulary.MEASURE,
            CityVocabulary.ROAD_CLASS);
    private static final List<String> NUMBERS =
            List.of(CityVocabulary.HEIGHT, CityVocabulary.SPEED_LIMIT, CityVocabulary.PERIOD);
    private static final List<String> FROM_REGISTERS = List.of(CityVocabulary.COMPANY, CityVocabulary.LICENCE);

    RowSource toSource(long row) {
        String name = columns.apply(CityVocabulary.NAME);
        return new RowSource(
                String.valueOf(row), columns.apply("id"), name.isEmpty() ? columns.apply("name_en") : name);
    }

    CityEntity toEntity(String defaultType) {
        String given = text("type")
                .or(() -> Optional.of(defaultType).filter(type -> !type.isEmpty()))
                .orElseThrow(() -> new CityImportException("missing", "type"));
        String type = CityDomains.BUILT_IN.all().types().keySet().stream()
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .or(() -> Optional.of(given)
                        .filter(name -> name.matches("[A-Z][A-Za-z0-9]*"))) // the node knows whether a pack declares it
                .filter(name -> !FROM_REGISTERS.contains(name))
                .orElseThrow(() -> new CityImportException("unknown-type", given));
        String id = toId(type, text("id").orElseThrow(() -> new CityImportException("missing", "id")));
        Map<String, EntityAttribute> attributes = new LinkedHashMap<>();
        BiConsumer<String, Object> put =
                (name, value) -> attributes.put(name, new EntityAttribute.Property(value, Map.of()));
        TEXTS.forEach(name -> text(name).ifPresent(value -> put.accept(name, value)));
        NUMBERS.forEach(name -> number(name).ifPresent(value -> put.accept(name, value)));
        flag(CityVocabulary.PERSONAL).ifPresent(value -> put.accept(CityVocabulary.PERSONAL, value));
        if (type.equals(CityVocabulary.METER) && !attributes.containsKey(CityVocabulary.PERSONAL)) {
            throw new CityImportException("missing", CityVocabulary.PERSONAL); // a default could expose a household
        }
        linkTargets(type)
                .forEach((name, target) -> text(name)
                        .ifPresent(keys -> attributes.put(
                                name,
                                new EntityAttribute.Relationship(
                                        Stream.of(keys.split("\\s*;\\s*"))
                                                .map(key -> toId(target, key))
                                                .toList(),
                                        Map.of()))));
        CityEntity entity = new CityEntity(id, type, attributes);
        return text("name_en")
                .map(english -> entity.withName(text(CityVocabulary.NAME).orElse(english), english))
                .orElse(entity);
    }

    /** Returns the type that each relationship refers to. */
    private static Map<String, String> linkTargets(String type) {
        return new TreeMap<>(Map.of(
                CityVocabulary.IN_DISTRICT, CityVocabulary.DISTRICT,
                CityVocabulary.IN_BUILDING, CityVocabulary.BUILDING,
                CityVocabulary.ON_PARCEL, CityVocabulary.PARCEL,
                CityVocabulary.OBSERVES,
                        CityDomains.BUILT_IN
                                .type(type)
                                .flatMap(known -> known.observes().stream().findFirst())
                                .orElse(CityVocabulary.ROAD),
                CityVocabulary.NEIGHBOURS, type));
    }

    private static String toId(String type, String key) {
        return key.startsWith("urn:") ? key : CityVocabulary.idFromKey(type, key);
    }

    Optional<Double> number(String column) {
        return text(column).map(value -> {
            if (!value.matches("[-+]?\\d+(\\.\\d+)?([eE][-+]?\\d{1,2})?")) {
                throw new CityImportException("not-a-number", column);
            }
            return Double.valueOf(value);
        });
    }

    private Optional<Boolean> flag(String column) {
        return text(column).map(value -> switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new CityImportException("not-a-flag", column);
        });
    }

    private Optional<String> text(String column) {
        String value = columns.apply(column).strip();
        if (value.length() > MAX_TEXT_LENGTH) {
            throw new CityImportException("too-long", column);
        }
        return Optional.of(value).filter(text -> !text.isEmpty());
    }
}
