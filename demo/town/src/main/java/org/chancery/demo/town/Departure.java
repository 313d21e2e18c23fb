package org.chancery.demo.town;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A trip that has become due, although its vehicle may still wait to enter.
 *
 * @param planned the SUMO edges that the driver meant to take
 * @param driven the same, unless the driver was diverted
 * @param followsSigns whether the driver would take a signposted diversion
 */
record Departure(
        String vehicle, List<String> planned, List<String> driven, boolean bus, int second, boolean followsSigns) {

    /** The assumed share of car drivers who follow a sign. */
    static final double SIGN_COMPLIANCE = 0.12;

    Departure(String vehicle, List<String> edges, boolean bus, int second, boolean followsSigns) {
        this(vehicle, edges, edges, bus, second, followsSigns);
    }

    /** Returns the trip with this diversion, if the driver follows it and it leads back to the route. */
    Optional<Departure> divert(List<String> diversion) {
        int leave = planned.indexOf(diversion.getFirst());
        int rejoin = planned.lastIndexOf(diversion.getLast());
        if (!followsSigns || leave < 0 || rejoin <= leave) {
            return Optional.empty();
        }
        List<String> edges = Stream.of(
                        planned.subList(0, leave), diversion, planned.subList(rejoin + 1, planned.size()))
                .flatMap(List::stream)
                .toList();
        return Optional.of(new Departure(vehicle, planned, edges, bus, second, false));
    }
}
