package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;

/** A full or partial entity from a request (5.4), with the operations that apply it to an existing entity. */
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

    /** Parses the body of a request for a single attribute. */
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

    /** Converts this fragment to a complete entity. */
    Entity entity(String itsId) {
        return appendedTo(new Entity(itsId, type.orElseThrow(() -> Problem.bad("An entity must have a type.")), Map.of()));
    }

    /** Returns a copy without the attributes that the entity already has. */
    Fragment newTo(Entity entity) {
        Map<String, Map<String, Object>> fresh = new LinkedHashMap<>(attributes);
        fresh.keySet().removeAll(entity.attributes().keySet());
        return new Fragment(id, type, fresh, context);
    }

    /** Adds or replaces each attribute (5.6.3). */
    Entity appendedTo(Entity entity) {
        return applied(entity, false, (old, given) -> given);
    }

    /** Adds or replaces each attribute; null deletes it (5.6.2). */
    Entity updating(Entity entity) {
        return applied(entity, true, (old, given) -> given);
    }

    /** Replaces individual members of each attribute (5.5.8). */
    Entity patching(Entity entity) {
        return applied(entity, true, (old, given) -> merged(old, given, false));
    }

    /** Merges each attribute recursively, including its value (5.5.12). */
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

    /** Applies a JSON merge patch (RFC 7396), using the NGSI-LD null. */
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
