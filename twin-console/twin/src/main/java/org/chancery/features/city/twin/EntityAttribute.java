package org.chancery.features.city.twin;

import java.util.List;
import java.util.Map;
import org.locationtech.jts.geom.Geometry;

/** An entity attribute of one of the NGSI-LD types (ETSI GS CIM 009, 4.5). */
public sealed interface EntityAttribute {

    /** Returns the attribute's metadata as JSON in maps and lists, such as {@code unitCode} and {@code observedAt}. */
    Map<String, Object> more();

    /** @param value JSON: text, number, boolean, list or map */
    record Property(Object value, Map<String, Object> more) implements EntityAttribute {}

    /** @param texts by language tag */
    record LanguageProperty(Map<String, String> texts, Map<String, Object> more) implements EntityAttribute {}

    /** @param geometry must not be modified */
    record GeoProperty(Geometry geometry, Map<String, Object> more) implements EntityAttribute {}

    /** @param objects the ids of the target entities */
    record Relationship(List<String> objects, Map<String, Object> more) implements EntityAttribute {}
}
