package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.twin.SimulatedCity.Way;

/** A route through the city, from one edge to another. */
record Route(List<Road> roads) {

    /** The roads on which traffic enters the city. */
    static final List<Road> GATES =
            Road.ALL.stream().filter(road -> !road.from().hasSignal()).toList();

    /**
     * The routes from each origin. The first goes straight on; the others turn right once, but never into the corridor.
     */
    static final Map<Road, List<Route>> FROM = GATES.stream().collect(Collectors.toMap(gate -> gate, Route::choices));

    /** Returns the detour along the next street to the right, from the corridor's first signal to its last. */
    static Route detour(Road entry) {
        return drive(entry, "rlssslr");
    }

    private static List<Route> choices(Road gate) {
        List<Route> routes = new ArrayList<>(List.of(drive(gate, "")));
        for (int before = 0; before < Junction.LAST - 1 && !gate.isEntry(); before++) {
            Route turning = drive(gate, "s".repeat(before) + "r");
            if (turning.roads.stream().noneMatch(Road::isOnCorridor)) {
                routes.add(turning);
            }
        }
        return routes;
    }

    /** @param turns right, left or straight at each junction; straight on after them */
    private static Route drive(Road gate, String turns) {
        List<Road> roads = new ArrayList<>(List.of(gate));
        for (int i = 0; roads.getLast().to().hasSignal(); i++) {
            roads.add(roads.getLast().next(i < turns.length() ? turns.charAt(i) : 's'));
        }
        return new Route(List.copyOf(roads));
    }

    String name() {
        return roads.getFirst().name() + "-" + roads.getLast().name() + "-" + roads.size();
    }

    Way way() {
        if (roads.getFirst().isEntry()) {
            return Way.CORRIDOR;
        }
        return roads.stream().anyMatch(road -> road.to().isOnCorridor()) ? Way.CROSS : Way.ELSEWHERE;
    }

    /** At the limit, from the start of the road of this index. */
    double freeSecondsFrom(int index) {
        return roads.stream().skip(index).mapToDouble(Road::freeSeconds).sum();
    }
}
