package org.chancery.twin.ngsi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
import org.chancery.twin.Ngsi.Response;

/** Creates, updates and deletes single entities (5.6.1 to 5.6.6, 5.6.17 to 5.6.19). */
record Provision(Scribe scribe) {

    Response create(Call call) {
        call.offers();
        Fragment whole = Fragment.read(call.body(), call);
        scribe.write(call, draft -> draft.create(whole));
        return call.created("entities", whole.requiredId());
    }

    Response delete(Call call) {
        call.offers();
        String id = id(call);
        scribe.write(call, draft -> draft.remove(id));
        return Call.DONE;
    }

    Response replace(Call call) {
        return change(call, (fragment, entity) -> fragment.entity(entity.id()));
    }

    Response merge(Call call) {
        return change(call, Fragment::mergedInto);
    }

    Response update(Call call) {
        return change(call, Fragment::updating);
    }

    private Response change(Call call, BiFunction<Fragment, Entity, Entity> how) {
        call.offers();
        String id = id(call);
        Fragment fragment = Fragment.read(call.body(), call);
        scribe.write(
                call,
                draft -> draft.put(
                        how.apply(fragment, draft.entity(id)),
                        fragment.attributes().keySet()));
        return Call.DONE;
    }

    Response append(Call call) {
        call.offers("options");
        boolean overwrite = call.choices("options", "noOverwrite").isEmpty();
        String id = id(call);
        Fragment fragment = Fragment.read(call.body(), call);
        List<String> kept = new ArrayList<>();
        scribe.write(call, draft -> kept.addAll(append(draft, id, fragment, overwrite)));
        if (kept.isEmpty()) {
            return Call.DONE;
        }
        // the response has no context, so names are full IRIs
        List<String> updated = fragment.attributes().keySet().stream()
                .filter(name -> !kept.contains(name))
                .map(Context::iri)
                .toList();
        List<?> notUpdated = kept.stream()
                .map(name -> Json.of("attributeName", Context.iri(name), "reason", "The attribute already exists."))
                .toList();
        return Call.plain(207, Json.of("updated", updated, "notUpdated", notUpdated));
    }

    /** @return the attributes that were not overwritten */
    static List<String> append(Draft draft, String id, Fragment fragment, boolean overwrite) {
        Entity entity = draft.entity(id);
        Fragment taken = overwrite ? fragment : fragment.newTo(entity);
        draft.put(taken.appendedTo(entity), fragment.attributes().keySet());
        return fragment.attributes().keySet().stream()
                .filter(name -> !taken.attributes().containsKey(name))
                .toList();
    }

    Response patchAttribute(Call call) {
        return changeAttribute(call, Fragment::patching);
    }

    Response replaceAttribute(Call call) {
        return changeAttribute(call, Fragment::appendedTo);
    }

    private Response changeAttribute(Call call, BiFunction<Fragment, Entity, Entity> how) {
        call.offers();
        String id = id(call);
        Fragment fragment = Fragment.ofAttribute(call.segment(3), call);
        Set<String> names = fragment.attributes().keySet();
        scribe.write(call, draft -> draft.put(how.apply(fragment, having(draft, id, names)), names));
        return Call.DONE;
    }

    /** Deletes an attribute. {@code deleteAll} has no effect, since an attribute has only one instance. */
    Response deleteAttribute(Call call) {
        call.offers("deleteAll");
        String id = id(call);
        Set<String> names = Set.of(Attributes.name(call.segment(3), call.context()));
        scribe.write(call, draft -> {
            Entity entity = having(draft, id, names);
            Map<String, Attribute> rest = new LinkedHashMap<>(entity.attributes());
            rest.keySet().removeAll(names);
            draft.put(new Entity(id, entity.type(), rest), names);
        });
        return Call.DONE;
    }

    private static Entity having(Draft draft, String id, Set<String> names) {
        Entity entity = draft.entity(id);
        draft.requireDescribed(entity, names);
        if (!entity.attributes().keySet().containsAll(names)) {
            throw Problem.notFound("such attribute of " + id);
        }
        return entity;
    }

    private static String id(Call call) {
        return Json.uri(call.segment(1), "An entity's id");
    }
}
