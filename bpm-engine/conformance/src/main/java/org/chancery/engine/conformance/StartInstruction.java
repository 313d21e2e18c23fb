package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A modification's instruction to start at one point, pending until the record shows it. */
final class StartInstruction {

    enum Position {
        BEFORE,
        AFTER,
        /** On a flow. */
        ON
    }

    final Position position;
    /** The element id, or the flow id for {@link Position#ON}. */
    final String id;
    /** The enclosing subprocesses that may still start. A multi-instance one appears twice: body and instance. */
    private final List<String> enclosing = new ArrayList<>();

    StartInstruction(Position position, String id, ProcessModel model) {
        this.position = position;
        this.id = id;
        String element = position == Position.ON
                ? model.flow(id).map(ProcessNode.Flow::source).orElse("")
                : id;
        model.nodes().values().stream()
                .filter(outer -> outer.isSubprocess() && model.isInside(element, outer))
                .flatMap(outer -> outer.multiInstance().isPresent() ? Stream.of(outer, outer) : Stream.of(outer))
                .forEach(outer -> enclosing.add(outer.id()));
    }

    boolean matches(Position position, String id) {
        return this.position == position && this.id.equals(id);
    }

    /** Returns whether this enclosing subprocess may start, and marks it as started. */
    boolean consumeEnclosing(ProcessNode node) {
        return enclosing.remove(node.id());
    }
}
