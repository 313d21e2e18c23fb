package org.chancery.twin;

import java.util.Optional;

/** A change to the twin's state. Immutable. */
public sealed interface Event permits Reading, Fault, Order, Event.Described, Event.Removed, Event.Kept {

    /** Creates an entity or replaces its description. Its readings are retained. */
    record Described(Entity entity) implements Event {}

    /** Removes an entity and its current readings. Its history is retained. */
    record Removed(String id) implements Event {}

    /**
     * Stores a document on every node, such as an alert's evidence or a subscription. It must not name a person.
     *
     * @param text empty to delete the document from its collection
     */
    record Kept(String shelf, String key, Optional<String> text) implements Event {}
}
