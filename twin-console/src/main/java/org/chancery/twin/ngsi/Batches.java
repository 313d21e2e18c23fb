package org.chancery.twin.ngsi;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.chancery.twin.Entity;
import org.chancery.twin.Ngsi.Response;

/**
 * Handles batch operations (5.6.7 to 5.6.10, 5.6.20). Entities are processed in order, fail independently and share one
 * commit.
 */
record Batches(Scribe scribe) {

    private static final int MOST = 1000;

    Response create(Call call) {
        call.offers();
        Set<String> created = new LinkedHashSet<>();
        return each(call, created, (draft, json) -> {
            Fragment whole = Fragment.read(json, call);
            draft.create(whole);
            created.add(whole.requiredId());
        });
    }

    Response upsert(Call call) {
        call.offers("options");
        Set<String> options = call.choices("options", "replace", "update");
        Problem.require(options.size() < 2, "options must be replace or update, not both.");
        Set<String> created = new LinkedHashSet<>();
        return each(call, created, (draft, json) -> {
            Fragment whole = Fragment.read(json, call);
            String id = whole.requiredId();
            if (draft.find(id).isEmpty()) {
                draft.create(whole);
                created.add(id);
            } else {
                Entity next = options.contains("update") ? whole.appendedTo(draft.entity(id)) : whole.entity(id);
                draft.put(next, whole.attributes().keySet());
            }
        });
    }

    Response update(Call call) {
        call.offers("options");
        boolean overwrite = call.choices("options", "noOverwrite").isEmpty();
        return each(call, Set.of(), (draft, json) -> {
            Fragment fragment = Fragment.read(json, call);
            List<String> kept = Provision.append(draft, fragment.requiredId(), fragment, overwrite);
            if (!kept.isEmpty()) {
                throw Problem.Kind.EXISTS.because("Not overwritten: "
                        + kept.stream().map(fragment.context()::shown).toList() + ". Any others were appended.");
            }
        });
    }

    Response merge(Call call) {
        call.offers();
        return each(call, Set.of(), (draft, json) -> {
            Fragment fragment = Fragment.read(json, call);
            draft.put(
                    fragment.mergedInto(draft.entity(fragment.requiredId())),
                    fragment.attributes().keySet());
        });
    }

    Response delete(Call call) {
        call.offers();
        return each(call, Set.of(), (draft, json) -> draft.remove(Json.uri(json, "An entity's id")));
    }

    /** @param created filled by the operation */
    private Response each(Call call, Set<String> created, BiConsumer<Draft, Object> work) {
        List<?> items = call.batch();
        if (items.size() > MOST) {
            throw Problem.Kind.TOO_LARGE.because("A batch has at most " + MOST + " entities. Send it in parts.");
        }
        call.requireOneContext();
        Set<Object> success = new LinkedHashSet<>();
        List<Map<String, Object>> errors = new ArrayList<>();
        scribe.write(call, draft -> {
            for (Object item : items) {
                Object id = item instanceof Map<?, ?> entity ? entity.get("id") : item;
                try {
                    work.accept(draft, Json.plain(item));
                    success.add(id);
                } catch (Problem problem) {
                    errors.add(Json.of("entityId", id instanceof String ? id : "", "error", problem.json()));
                }
            }
        });
        if (!errors.isEmpty()) {
            return Call.plain(207, Json.of("success", success, "errors", errors));
        }
        return created.isEmpty() ? Call.DONE : Call.plain(201, created);
    }
}
