package org.chancery.features.city.twin.ngsi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Audit records that identify the author of each write (I7). Each record directly precedes its event in the same
 * journal entry, and the collection holds the newest per key. Entity ids are URIs without spaces, so keys of different
 * kinds cannot collide.
 */
final class NgsiAuditTrail {

    static final String COLLECTION = "ngsi-authors";

    private final String text;

    /** @param node the node that commits the write */
    NgsiAuditTrail(NgsiExchange exchange, String node, Instant at) {
        text = NgsiJson.write(NgsiJson.of(
                "by", exchange.actor().personId(),
                "organisation", exchange.actor().organisation(),
                "node", node,
                "at", at.toString(),
                "request", exchange.id()));
    }

    TwinEvent toEvent(String key) {
        return new TwinEvent.DocumentStored(COLLECTION, key, Optional.of(text));
    }

    /** Returns a key separate from the entity's own, so that a rename does not hide who changed the topology. */
    static String topologyKey(String entity) {
        return "wiring " + entity;
    }

    static String documentKey(String collection, String key) {
        return collection + " " + key;
    }

    /** @param key an entity id, or a key built by this class */
    static Optional<NgsiService.Write> findLastWrite(TwinReadModel readModel, String key) {
        return readModel
                .document(COLLECTION, key)
                .map(NgsiAuditTrail::parse)
                .map(entry -> new NgsiService.Write((String) entry.get("by"), Instant.parse((String) entry.get("at"))));
    }

    static boolean containsRequest(NgsiRequestEnvelope request, List<TwinEvent> events) {
        return events.stream()
                .anyMatch(event -> event instanceof TwinEvent.DocumentStored document
                        && document.collection().equals(COLLECTION)
                        && document.text().orElse("").contains(request.id()));
    }

    private static Map<?, ?> parse(String entry) {
        return NgsiJson.read(entry, Map.class);
    }
}
