package org.chancery.twin.ngsi;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.chancery.twin.Entity;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.State;

/** Lists the entity types and attributes in use (5.7.5 to 5.7.10). */
final class Discovery {

    /** For a type: its entity count and attributes. For an attribute: its instance count and entity types. */
    private static final class Use {
        private final SortedSet<String> others = new TreeSet<>();
        private final SortedSet<String> kinds = new TreeSet<>();
        private int count;
    }

    private final Context context;
    private final SortedMap<String, Use> types = new TreeMap<>();
    private final SortedMap<String, Use> attributes = new TreeMap<>();

    private Discovery(Context context, State state, Collection<Entity> entities) {
        this.context = context;
        for (Entity entity : entities) {
            Use type = types.computeIfAbsent(entity.type(), name -> new Use());
            type.count++;
            Portrait.of(entity, state).attributes().forEach((name, attribute) -> {
                type.others.add(name);
                Use use = attributes.computeIfAbsent(name, any -> new Use());
                use.count++;
                use.others.add(entity.type());
                use.kinds.add(Attributes.type(attribute));
            });
        }
    }

    private static Discovery ofAll(Call call) {
        State state = call.mirror().now();
        return new Discovery(call.context(), state, state.entities());
    }

    static Response types(Call call) {
        return listed(call, all -> all.types, Discovery::type, "EntityTypeList", "typeList");
    }

    static Response type(Call call) {
        call.offers();
        Context context = call.context();
        String type = context.stored(call.segment(1));
        State state = call.mirror().now();
        Discovery some = new Discovery(context, state, state.ofType(type));
        if (some.types.isEmpty()) {
            throw Problem.notFound("entity of this type");
        }
        Map<String, Object> json = some.head(type, "EntityTypeInfo", "typeName");
        json.put("entityCount", some.types.get(type).count);
        json.put(
                "attributeDetails",
                some.attributes.keySet().stream()
                        .map(name -> some.attribute(name, "attributeTypes"))
                        .toList());
        return call.found(json, context);
    }

    static Response attributes(Call call) {
        return listed(
                call,
                all -> all.attributes,
                (all, name) -> all.attribute(name, "typeNames"),
                "AttributeList",
                "attributeList");
    }

    static Response attribute(Call call) {
        call.offers();
        Discovery all = ofAll(call);
        String name = all.context.stored(call.segment(1));
        if (!all.attributes.containsKey(name)) {
            throw Problem.notFound("attribute of this name");
        }
        return call.found(all.attribute(name, "attributeCount", "attributeTypes", "typeNames"), all.context);
    }

    /**
     * Describes each item if {@code details} is set; otherwise returns one document of this type that lists the names.
     */
    private static Response listed(
            Call call,
            Function<Discovery, SortedMap<String, Use>> uses,
            BiFunction<Discovery, String, Object> described,
            String type,
            String member) {
        call.offers("details");
        Discovery all = ofAll(call);
        Set<String> names = uses.apply(all).keySet();
        return call.found(
                call.flag("details")
                        ? names.stream().map(name -> described.apply(all, name)).toList()
                        : Json.of("id", "urn:ngsi-ld:" + type + ":city", "type", type, member, all.shown(names)),
                all.context);
    }

    private Map<String, Object> type(String name) {
        Map<String, Object> json = head(name, "EntityType", "typeName");
        json.put("attributeNames", shown(types.get(name).others));
        return json;
    }

    /** @param members the members of 5.2.28 to include, which differ by operation */
    private Map<String, Object> attribute(String name, String... members) {
        Use use = attributes.get(name);
        Map<String, Object> all =
                Json.of("attributeCount", use.count, "attributeTypes", use.kinds, "typeNames", shown(use.others));
        Map<String, Object> json = head(name, "Attribute", "attributeName");
        List.of(members).forEach(member -> json.put(member, all.get(member)));
        return json;
    }

    private Map<String, Object> head(String name, String type, String member) {
        return Json.of("id", Context.iri(name), "type", type, member, context.shown(name));
    }

    private List<String> shown(Collection<String> names) {
        return names.stream().map(context::shown).toList();
    }
}
