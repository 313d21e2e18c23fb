package org.chancery.features.city.twin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.locationtech.jts.geom.Geometry;

/**
 * The description of an object in the city. Its readings are held separately, in a {@link CityState}.
 *
 * @param id a URI, see {@link CityVocabulary#id}
 * @param type a type from {@link CityVocabulary}, or a custom type
 */
public record CityEntity(String id, String type, Map<String, EntityAttribute> attributes) {

    public CityEntity {
        attributes = Collections.unmodifiableMap(new LinkedHashMap<>(attributes));
    }

    public static CityEntity of(String type, String name) {
        return new CityEntity(CityVocabulary.id(type, name), type, Map.of());
    }

    public CityEntity with(String name, EntityAttribute attribute) {
        Map<String, EntityAttribute> all = new LinkedHashMap<>(attributes);
        all.put(name, attribute);
        return new CityEntity(id, type, all);
    }

    public CityEntity withProperty(String name, Object value) {
        return with(name, new EntityAttribute.Property(value, Map.of()));
    }

    public CityEntity withName(String zh, String en) {
        return with(CityVocabulary.NAME, new EntityAttribute.LanguageProperty(Map.of("zh-CN", zh, "en", en), Map.of()));
    }

    public CityEntity withLocation(Geometry geometry) {
        return with(CityVocabulary.LOCATION, new EntityAttribute.GeoProperty(geometry, Map.of()));
    }

    public CityEntity withRelationship(String name, List<String> ids) {
        return with(name, new EntityAttribute.Relationship(List.copyOf(ids), Map.of()));
    }

    /** Sets a relationship, or removes it if there are no ids. */
    public CityEntity withLinks(String name, List<String> ids) {
        return ids.isEmpty() ? without(name) : withRelationship(name, ids);
    }

    public CityEntity without(String name) {
        Map<String, EntityAttribute> all = new LinkedHashMap<>(attributes);
        all.remove(name);
        return new CityEntity(id, type, all);
    }

    public Optional<Object> value(String name) {
        return attributes.get(name) instanceof EntityAttribute.Property it ? Optional.of(it.value()) : Optional.empty();
    }

    public List<String> links(String name) {
        return attributes.get(name) instanceof EntityAttribute.Relationship it ? it.objects() : List.of();
    }

    public Optional<Geometry> location() {
        return attributes.get(CityVocabulary.LOCATION) instanceof EntityAttribute.GeoProperty it
                ? Optional.of(it.geometry())
                : Optional.empty();
    }

    /** Returns the name in this language ({@code zh-CN}, {@code en}), falling back to the last part of the id. */
    public String name(String languageTag) {
        String plain = value(CityVocabulary.NAME).map(String::valueOf).orElse(id.substring(id.lastIndexOf(':') + 1));
        return attributes.get(CityVocabulary.NAME) instanceof EntityAttribute.LanguageProperty it
                ? it.texts().getOrDefault(languageTag, plain)
                : plain;
    }

    /**
     * Returns whether the readings are a household's personal data, which only a case step with a stated purpose may
     * read.
     */
    public boolean isPersonal() {
        return value(CityVocabulary.PERSONAL).filter(Boolean.TRUE::equals).isPresent();
    }
}
