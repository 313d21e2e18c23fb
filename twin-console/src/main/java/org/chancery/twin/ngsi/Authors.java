package org.chancery.twin.ngsi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Event;
import org.chancery.twin.Mirror;
import org.chancery.twin.Ngsi;

/**
 * Audit records that identify the author of each write (I7). Each record directly precedes its event in the same
 * journal entry, and the collection holds the newest per key. Entity ids are URIs without spaces, so keys of different
 * kinds cannot collide.
 */
final class Authors {

    static final String SHELF = "ngsi-authors";

    private final String text;

    /** @param node the node that commits the write */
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

    /** Returns a key separate from the entity's own, so that a rename does not hide who changed the topology. */
    static String ofWiring(String entity) {
        return "wiring " + entity;
    }

    static String ofDocument(String shelf, String key) {
        return shelf + " " + key;
    }

    /** @param key an entity id, or a key built by this class */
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
