package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;

/**
 * The requested output format for entities: normalized (4.5.1), simplified (4.5.4) or GeoJSON (4.5.16).
 *
 * @param attributes the attributes to include; empty for all
 * @param languages the preferred languages, of which one is returned (4.15); empty for all
 */
record Representation(
        Context context, boolean simplified, Set<String> attributes, List<Locale.LanguageRange> languages) {

    static final String PARAMETERS = "options format lang";

    static Representation of(Call call, Context context, Set<String> attributes) {
        Set<String> options = call.choices("options", "normalized", "keyValues", "simplified");
        Set<String> format = call.choices("format", "normalized", "keyValues", "simplified");
        Set<String> chosen = format.isEmpty() ? options : format;
        return new Representation(
                context,
                chosen.contains("keyValues") || chosen.contains("simplified"),
                attributes,
                call.parameter("lang").map(Representation::languages).orElse(List.of()));
    }

    private static List<Locale.LanguageRange> languages(String ranges) {
        try {
            Problem.require(ranges.length() <= 200, "lang is too long.");
            return Locale.LanguageRange.parse(ranges);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw Problem.bad("lang must use the syntax of the Accept-Language header.");
        }
    }

    boolean shows(String attribute) {
        return attributes.isEmpty() || attributes.contains(attribute);
    }

    Map<String, Object> json(Entity entity) {
        Map<String, Object> json = Json.of("id", entity.id(), "type", context.shown(entity.type()));
        entity.attributes().forEach((name, attribute) -> {
            if (shows(name)) {
                json.put(context.shown(name), json(Attributes.json(inLanguage(attribute))));
            }
        });
        return json;
    }

    /** @param normalized an attribute with stored names */
    Object json(Map<String, Object> normalized) {
        if (!simplified) {
            return Attributes.renamed(normalized, context::shown);
        }
        String holder = Attributes.holder(normalized.get("type"));
        return holder.equals("languageMap") ? Map.of(holder, normalized.get(holder)) : normalized.get(holder);
    }

    /** @param geometry the attribute to use as the feature's geometry */
    Map<String, Object> feature(Entity entity, String geometry) {
        return feature(json(entity), entity, geometry);
    }

    static Map<String, Object> feature(Map<String, Object> properties, Entity entity, String geometry) {
        properties.remove("id");
        Object place = entity.attributes().get(geometry) instanceof Attribute.GeoProperty it
                ? Geometries.json(it.geometry())
                : null;
        return Json.of("id", entity.id(), "type", "Feature", "geometry", place, "properties", properties);
    }

    private Attribute inLanguage(Attribute attribute) {
        if (languages.isEmpty() || !(attribute instanceof Attribute.LanguageProperty it)) {
            return attribute;
        }
        TreeSet<String> tags = new TreeSet<>(it.texts().keySet());
        String tag = Locale.filterTags(languages, tags).stream()
                .findFirst()
                .or(() -> Optional.ofNullable(Locale.lookupTag(languages, tags)))
                .orElse(tags.first());
        Map<String, Object> more = Json.object(it.more(), "An attribute");
        more.put("lang", tag);
        return new Attribute.Property(it.texts().get(tag), more);
    }
}
