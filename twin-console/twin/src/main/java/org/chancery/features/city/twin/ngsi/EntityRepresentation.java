package org.chancery.features.city.twin.ngsi;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.EntityAttribute;

/**
 * The requested output format for entities: normalized (4.5.1), simplified (4.5.4) or GeoJSON (4.5.16).
 *
 * @param attributes the attributes to include; empty for all
 * @param languages the preferred languages, of which one is returned (4.15); empty for all
 */
record EntityRepresentation(
        JsonLdContext context, boolean simplified, Set<String> attributes, List<Locale.LanguageRange> languages) {

    static final String PARAMETERS = "options format lang";

    static EntityRepresentation of(NgsiExchange exchange, JsonLdContext context, Set<String> attributes) {
        Set<String> options = exchange.choices("options", "normalized", "keyValues", "simplified");
        Set<String> format = exchange.choices("format", "normalized", "keyValues", "simplified");
        Set<String> chosen = format.isEmpty() ? options : format;
        return new EntityRepresentation(
                context,
                chosen.contains("keyValues") || chosen.contains("simplified"),
                attributes,
                exchange.parameter("lang")
                        .map(EntityRepresentation::parseLanguages)
                        .orElse(List.of()));
    }

    private static List<Locale.LanguageRange> parseLanguages(String ranges) {
        try {
            NgsiException.require(ranges.length() <= 200, "lang is too long.");
            return Locale.LanguageRange.parse(ranges);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw NgsiException.badData("lang must use the syntax of the Accept-Language header.");
        }
    }

    boolean includes(String attribute) {
        return attributes.isEmpty() || attributes.contains(attribute);
    }

    Map<String, Object> toJson(CityEntity entity) {
        Map<String, Object> json = NgsiJson.of("id", entity.id(), "type", context.toClientName(entity.type()));
        entity.attributes().forEach((name, attribute) -> {
            if (includes(name)) {
                json.put(context.toClientName(name), toJson(NgsiAttributeCodec.toJson(localize(attribute))));
            }
        });
        return json;
    }

    /** @param normalized an attribute with stored names */
    Object toJson(Map<String, Object> normalized) {
        if (!simplified) {
            return NgsiAttributeCodec.renameSubAttributes(normalized, context::toClientName);
        }
        String contentMember = NgsiAttributeCodec.contentMember(normalized.get("type"));
        return contentMember.equals("languageMap")
                ? Map.of(contentMember, normalized.get(contentMember))
                : normalized.get(contentMember);
    }

    /** @param geometry the attribute to use as the feature's geometry */
    Map<String, Object> toFeature(CityEntity entity, String geometry) {
        return toFeature(toJson(entity), entity, geometry);
    }

    static Map<String, Object> toFeature(Map<String, Object> properties, CityEntity entity, String geometry) {
        properties.remove("id");
        Object geoJson = entity.attributes().get(geometry) instanceof EntityAttribute.GeoProperty it
                ? GeoJsonCodec.toJson(it.geometry())
                : null;
        return NgsiJson.of("id", entity.id(), "type", "Feature", "geometry", geoJson, "properties", properties);
    }

    private EntityAttribute localize(EntityAttribute attribute) {
        if (languages.isEmpty() || !(attribute instanceof EntityAttribute.LanguageProperty it)) {
            return attribute;
        }
        TreeSet<String> tags = new TreeSet<>(it.texts().keySet());
        String tag = Locale.filterTags(languages, tags).stream()
                .findFirst()
                .or(() -> Optional.ofNullable(Locale.lookupTag(languages, tags)))
                .orElse(tags.first());
        Map<String, Object> metadata = NgsiJson.asObject(it.more(), "An attribute");
        metadata.put("lang", tag);
        return new EntityAttribute.Property(it.texts().get(tag), metadata);
    }
}
