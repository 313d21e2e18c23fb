package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.EntityAttribute;

/** A full or partial entity from a request (5.4), with the operations that apply it to an existing entity. */
record EntityFragment(
        Optional<String> id,
        Optional<String> type,
        Map<String, Map<String, Object>> attributes,
        JsonLdContext context) {

    private static final int MAX_ATTRIBUTES = 200;

    static EntityFragment parse(Object json, NgsiExchange exchange) {
        Map<String, Object> members = NgsiJson.asObject(json, "An entity");
        JsonLdContext context = exchange.context(members);
        Optional<String> id = Optional.ofNullable(members.remove("id")).map(it -> NgsiJson.asUri(it, "An entity's id"));
        Optional<String> type = Optional.ofNullable(members.remove("type")).map(it -> parseType(it, context));
        require(members.size() <= MAX_ATTRIBUTES, "At most " + MAX_ATTRIBUTES + " attributes can be sent at once.");
        Map<String, Map<String, Object>> attributes = new LinkedHashMap<>();
        members.forEach((term, attribute) -> require(
                attributes.put(
                                NgsiAttributeCodec.toWritableName(term, context),
                                NgsiAttributeCodec.parseFragment(attribute, context))
                        == null,
                term + " is given twice."));
        return new EntityFragment(id, type, attributes, context);
    }

    /** Parses the body of a request for a single attribute. */
    static EntityFragment ofAttribute(String term, NgsiExchange exchange) {
        Map<String, Object> members = NgsiJson.asObject(exchange.body(), "An attribute");
        JsonLdContext context = exchange.context(members);
        require(!members.isEmpty(), "The attribute must not be empty.");
        return new EntityFragment(
                Optional.empty(),
                Optional.empty(),
                Map.of(
                        NgsiAttributeCodec.toWritableName(term, context),
                        NgsiAttributeCodec.parseFragment(members, context)),
                context);
    }

    private static String parseType(Object json, JsonLdContext context) {
        List<?> types = NgsiJson.asList(NgsiJson.oneOrMore(json), "type");
        if (types.size() > 1) {
            throw NgsiException.unsupported("An entity with several types");
        }
        return context.toStoredNonKeyword(NgsiJson.asString(types.getFirst(), "type"));
    }

    String requireId() {
        return id.orElseThrow(() -> NgsiException.badData("An entity must have an id."));
    }

    /** Converts this fragment to a complete entity. */
    CityEntity toEntity(String entityId) {
        return appendTo(new CityEntity(
                entityId, type.orElseThrow(() -> NgsiException.badData("An entity must have a type.")), Map.of()));
    }

    /** Returns a copy without the attributes that the entity already has. */
    EntityFragment withoutExisting(CityEntity entity) {
        Map<String, Map<String, Object>> fresh = new LinkedHashMap<>(attributes);
        fresh.keySet().removeAll(entity.attributes().keySet());
        return new EntityFragment(id, type, fresh, context);
    }

    /** Adds or replaces each attribute (5.6.3). */
    CityEntity appendTo(CityEntity entity) {
        return apply(entity, false, (old, given) -> given);
    }

    /** Adds or replaces each attribute; null deletes it (5.6.2). */
    CityEntity update(CityEntity entity) {
        return apply(entity, true, (old, given) -> given);
    }

    /** Replaces individual members of each attribute (5.5.8). */
    CityEntity patch(CityEntity entity) {
        return apply(entity, true, (old, given) -> merge(old, given, false));
    }

    /** Merges each attribute recursively, including its value (5.5.12). */
    CityEntity mergeInto(CityEntity entity) {
        return apply(entity, true, (old, given) -> merge(old, given, true));
    }

    private CityEntity apply(
            CityEntity entity,
            boolean nullDeletes,
            BiFunction<Map<String, Object>, Map<String, Object>, Map<String, Object>> combiner) {
        require(id.orElse(entity.id()).equals(entity.id()), "The id in the body does not match the URL.");
        if (!type.orElse(entity.type()).equals(entity.type())) {
            throw NgsiException.unsupported("An entity with several types");
        }
        Map<String, EntityAttribute> all = new LinkedHashMap<>(entity.attributes());
        attributes.forEach((name, given) -> {
            if (nullDeletes && NgsiAttributeCodec.isNull(given)) {
                all.remove(name);
            } else {
                Map<String, Object> old = all.containsKey(name) ? NgsiAttributeCodec.toJson(all.get(name)) : Map.of();
                all.put(name, NgsiAttributeCodec.parse(name, combiner.apply(old, given)));
            }
        });
        return new CityEntity(entity.id(), entity.type(), all);
    }

    private static Map<String, Object> merge(Map<String, Object> old, Map<String, Object> given, boolean deep) {
        require(
                !old.containsKey("type")
                        || given.getOrDefault("type", old.get("type")).equals(old.get("type")),
                "An attribute keeps its type, unless it is replaced.");
        Map<String, Object> all = new LinkedHashMap<>(old);
        given.forEach((name, member) -> {
            boolean reserved = NgsiAttributeCodec.RESERVED_MEMBERS.contains(name);
            if (reserved ? NgsiJson.NULL.equals(member) : NgsiAttributeCodec.isNull(member)) {
                all.remove(name);
            } else if (!deep || !(member instanceof Map) || GeoJsonCodec.isGeometry(member)) {
                all.put(name, member);
            } else if (reserved) {
                all.put(name, mergeValue(all.get(name), member));
            } else {
                all.put(name, merge(members(all.get(name)), members(member), true));
            }
        });
        return all;
    }

    /** Applies a JSON merge patch (RFC 7396), using the NGSI-LD null. */
    private static Object mergeValue(Object old, Object given) {
        if (!(given instanceof Map)) {
            return given;
        }
        Map<String, Object> all = members(old);
        members(given)
                .forEach((name, value) -> all.compute(
                        name, (same, before) -> NgsiJson.NULL.equals(value) ? null : mergeValue(before, value)));
        return all;
    }

    private static Map<String, Object> members(Object json) {
        return json instanceof Map ? NgsiJson.asObject(json, "A value") : NgsiJson.of();
    }
}
