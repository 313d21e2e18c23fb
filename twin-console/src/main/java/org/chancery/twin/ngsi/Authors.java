package org.chancery.twin.ngsi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Event;
import org.chancery.twin.Mirror;
import org.chancery.twin.Ngsi;

/**
 * The notes of who wrote (I7). The journal has each in the same entry as the event that it is about, and directly before
 * it; the shelf has the newest of each key. An id is a URI and has no space, so no key can pass for one of another kind.
 */
final class Authors {

    static final String SHELF = "ngsi-authors";

    private final String text;

    /** @param node that commits it */
    Authors(Call call, String node, Instant at) {
        text = Json.write(Json.of(
                "by", call.actor().personId(),
                "organisation", call.actor().organisation(),
                "node", node,
                "at", at.toString(),
                "request", call.id()));
    }

    Event note(String key) {
        return new Event.Kept(SHELF, key, Optional.of(text));
    }

    /** Apart from the entity's own, or a change of its name would hide who rewired it. */
    static String ofWiring(String entity) {
        return "wiring " + entity;
    }

    static String ofDocument(String shelf, String key) {
        return shelf + " " + key;
    }

    /** @param key an entity's id, or as made here */
    static Optional<Ngsi.Write> last(Mirror mirror, String key) {
        return mirror.kept(SHELF, key)
                .map(Authors::read)
                .map(note -> new Ngsi.Write((String) note.get("by"), Instant.parse((String) note.get("at"))));
    }

    static boolean tellOf(Errand errand, List<Event> events) {
        return events.stream()
                .anyMatch(event -> event instanceof Event.Kept kept
                        && kept.shelf().equals(SHELF)
                        && kept.text().orElse("").contains(errand.id()));
    }

    private static Map<?, ?> read(String note) {
        return Json.read(note, Map.class);
    }
}
