package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;

/** An entity or a part of one as a caller sent it (5.4), and what it makes of the entity that is there. */
record Fragment(
        Optional<String> id, Optional<String> type, Map<String, Map<String, Object>> attributes, Context context) {

    private static final int MOST_ATTRIBUTES = 200;

    static Fragment read(Object json, Call call) {
        Map<String, Object> members = Json.object(json, "An entity");
        Context context = call.context(members);
        Optional<String> id = Optional.ofNullable(members.remove("id")).map(it -> Json.uri(it, "An entity's id"));
        Optional<String> type = Optional.ofNullable(members.remove("type")).map(it -> type(it, context));
        require(members.size() <= MOST_ATTRIBUTES, "At most " + MOST_ATTRIBUTES + " attributes can be sent at once.");
        Map<String, Map<String, Object>> attributes = new LinkedHashMap<>();
        members.forEach((term, attribute) -> require(
                attributes.put(Attributes.name(term, context), Attributes.fragment(attribute, context)) == null,
                term + " is given twice."));
        return new Fragment(id, type, attributes, context);
    }

    /** The body of a request to one attribute's address. */
    static Fragment ofAttribute(String term, Call call) {
        Map<String, Object> members = Json.object(call.body(), "An attribute");
        Context context = call.context(members);
        require(!members.isEmpty(), "The attribute must not be empty.");
        return new Fragment(
                Optional.empty(),
                Optional.empty(),
                Map.of(Attributes.name(term, context), Attributes.fragment(members, context)),
                context);
    }

    private static String type(Object json, Context context) {
        List<?> types = Json.list(Json.oneOrMore(json), "type");
        if (types.size() > 1) {
            throw Problem.unsupported("An entity with several types");
        }
        return context.named(Json.text(types.getFirst(), "type"));
    }

    String requiredId() {
        return id.orElseThrow(() -> Problem.bad("An entity must have an id."));
    }

    /** As a whole entity. */
    Entity entity(String itsId) {
        return appendedTo(new Entity(itsId, type.orElseThrow(() -> Problem.bad("An entity must have a type.")), Map.of()));
    }

    /** Without the attributes that the entity has. */
    Fragment newTo(Entity entity) {
        Map<String, Map<String, Object>> fresh = new LinkedHashMap<>(attributes);
        fresh.keySet().removeAll(entity.attributes().keySet());
        return new Fragment(id, type, fresh, context);
    }

    /** 5.6.3: each attribute is this from now on. */
    Entity appendedTo(Entity entity) {
        return applied(entity, false, (old, given) -> given);
    }

    /** 5.6.2: likewise, and null takes one away. */
    Entity updating(Entity entity) {
        return applied(entity, true, (old, given) -> given);
    }

    /** 5.5.8: each member of an attribute is this from now on. */
    Entity patching(Entity entity) {
        return applied(entity, true, (old, given) -> merged(old, given, false));
    }

    /** 5.5.12: likewise, down into values. */
    Entity mergedInto(Entity entity) {
        return applied(entity, true, (old, given) -> merged(old, given, true));
    }

    private Entity applied(
            Entity entity,
            boolean deletes,
            BiFunction<Map<String, Object>, Map<String, Object>, Map<String, Object>> joined) {
        require(id.orElse(entity.id()).equals(entity.id()), "The id in the body does not match the URL.");
        if (!type.orElse(entity.type()).equals(entity.type())) {
            throw Problem.unsupported("An entity with several types");
        }
        Map<String, Attribute> all = new LinkedHashMap<>(entity.attributes());
        attributes.forEach((name, given) -> {
            if (deletes && Attributes.isNull(given)) {
                all.remove(name);
            } else {
                Map<String, Object> old = all.containsKey(name) ? Attributes.json(all.get(name)) : Map.of();
                all.put(name, Attributes.read(name, joined.apply(old, given)));
            }
        });
        return new Entity(entity.id(), entity.type(), all);
    }

    private static Map<String, Object> merged(Map<String, Object> old, Map<String, Object> given, boolean deep) {
        require(
                !old.containsKey("type")
                        || given.getOrDefault("type", old.get("type")).equals(old.get("type")),
                "An attribute keeps its type, unless it is replaced.");
        Map<String, Object> all = new LinkedHashMap<>(old);
        given.forEach((name, member) -> {
            boolean own = Attributes.MEMBERS.contains(name);
            if (own ? Json.NULL.equals(member) : Attributes.isNull(member)) {
                all.remove(name);
            } else if (!deep || !(member instanceof Map) || Geometries.isOne(member)) {
                all.put(name, member);
            } else if (own) {
                all.put(name, mergedValue(all.get(name), member));
            } else {
                all.put(name, merged(members(all.get(name)), members(member), true));
            }
        });
        return all;
    }

    /** RFC 7396, with the null of NGSI-LD. */
    private static Object mergedValue(Object old, Object given) {
        if (!(given instanceof Map)) {
            return given;
        }
        Map<String, Object> all = members(old);
        members(given)
                .forEach((name, value) -> all.compute(
                        name, (same, before) -> Json.NULL.equals(value) ? null : mergedValue(before, value)));
        return all;
    }

    private static Map<String, Object> members(Object json) {
        return json instanceof Map ? Json.object(json, "A value") : Json.of();
    }
}
