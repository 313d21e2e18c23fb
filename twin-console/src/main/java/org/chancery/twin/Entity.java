package org.chancery.twin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.locationtech.jts.geom.Geometry;

/**
 * The description of an object in the city. Its readings are held separately, in a {@link State}.
 *
 * @param id a URI, see {@link Terms#id}
 * @param type a type from {@link Terms}, or a custom type
 */
public record Entity(String id, String type, Map<String, Attribute> attributes) {

    public Entity {
        attributes = Collections.unmodifiableMap(new LinkedHashMap<>(attributes));
    }

    public static Entity of(String type, String name) {
        return new Entity(Terms.id(type, name), type, Map.of());
    }

    public Entity with(String name, Attribute attribute) {
        Map<String, Attribute> all = new LinkedHashMap<>(attributes);
        all.put(name, attribute);
        return new Entity(id, type, all);
    }

    public Entity having(String name, Object value) {
        return with(name, new Attribute.Property(value, Map.of()));
    }

    public Entity called(String zh, String en) {
        return with(Terms.NAME, new Attribute.LanguageProperty(Map.of("zh-CN", zh, "en", en), Map.of()));
    }

    public Entity at(Geometry place) {
        return with(Terms.LOCATION, new Attribute.GeoProperty(place, Map.of()));
    }

    public Entity linking(String name, List<String> ids) {
        return with(name, new Attribute.Relationship(List.copyOf(ids), Map.of()));
    }

    public Optional<Object> value(String name) {
        return attributes.get(name) instanceof Attribute.Property it ? Optional.of(it.value()) : Optional.empty();
    }

    public List<String> links(String name) {
        return attributes.get(name) instanceof Attribute.Relationship it ? it.objects() : List.of();
    }

    public Optional<Geometry> location() {
        return attributes.get(Terms.LOCATION) instanceof Attribute.GeoProperty it
                ? Optional.of(it.geometry())
                : Optional.empty();
    }

    /** Returns the name in this language ({@code zh-CN}, {@code en}), falling back to the last part of the id. */
    public String name(String languageTag) {
        String plain = value(Terms.NAME).map(String::valueOf).orElse(id.substring(id.lastIndexOf(':') + 1));
        return attributes.get(Terms.NAME) instanceof Attribute.LanguageProperty it
                ? it.texts().getOrDefault(languageTag, plain)
                : plain;
    }

    /**
     * Returns whether the readings are a household's personal data, which only a case step with a stated purpose may
     * read.
     */
    public boolean isPersonal() {
        return value(Terms.PERSONAL).filter(Boolean.TRUE::equals).isPresent();
    }
}
