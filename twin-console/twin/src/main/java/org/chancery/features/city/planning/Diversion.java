package org.chancery.features.city.planning;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A route that a sign recommends.
 *
 * @param sign an entity id
 * @param edges from the one with the sign to the one on which drivers are back on their route
 */
public record Diversion(String sign, List<String> edges) {

    /** The assumed share of car drivers who follow a sign. */
    public static final double COMPLIANCE = 0.12;

    public Diversion {
        edges = List.copyOf(edges);
    }

    /** Returns the route with this diversion; empty unless it passes both of its ends. */
    public Optional<List<String>> applyTo(List<String> route) {
        int leave = route.indexOf(edges.getFirst());
        int rejoin = route.lastIndexOf(edges.getLast());
        return leave < 0 || rejoin <= leave
                ? Optional.empty()
                : Optional.of(Stream.of(route.subList(0, leave), edges, route.subList(rejoin + 1, route.size()))
                        .flatMap(List::stream)
                        .toList());
    }
}
