package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A modification's instruction to start at one point, pending until the record shows it. */
final class Order {

    enum Place {
        BEFORE,
        AFTER,
        /** On a flow. */
        ON
    }

    final Place place;
    /** The element id, or the flow id for {@link Place#ON}. */
    final String id;
    /** The enclosing subprocesses that may still start. A multi-instance one appears twice: body and instance. */
    private final List<String> around = new ArrayList<>();

    Order(Place place, String id, ProcessModel model) {
        this.place = place;
        this.id = id;
        String at = place == Place.ON ? model.flow(id).map(Node.Flow::source).orElse("") : id;
        model.nodes().values().stream()
                .filter(outer -> outer.holdsOthers() && model.isInside(at, outer))
                .flatMap(outer -> outer.repetition().isPresent() ? Stream.of(outer, outer) : Stream.of(outer))
                .forEach(outer -> around.add(outer.id()));
    }

    boolean is(Place place, String id) {
        return this.place == place && this.id.equals(id);
    }

    /** Returns whether this enclosing subprocess may start, and marks it as started. */
    boolean opens(Node node) {
        return around.remove(node.id());
    }
}
