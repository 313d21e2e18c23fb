package org.chancery.engine.model.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Breadth-first search over any kind of node. */
public final class GraphSearch {

    private GraphSearch() {}

    /** Returns a mutable set of the sources and all nodes reachable from them, nearest first. */
    public static <N> SequencedSet<N> reachable(Stream<N> sources, Function<N, Stream<N>> successors) {
        SequencedSet<N> reached = new LinkedHashSet<>(sources.toList());
        Deque<N> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            successors.apply(open.remove()).filter(reached::add).forEach(open::add);
        }
        return reached;
    }
}
