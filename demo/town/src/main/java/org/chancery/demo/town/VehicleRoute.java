package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A route through the city, from one edge to another. */
record VehicleRoute(List<RoadSegment> roads) {

    /** The roads on which traffic enters the city. */
    static final List<RoadSegment> ORIGINS =
            RoadSegment.ALL.stream().filter(road -> !road.from().hasSignal()).toList();

    /**
     * The routes from each origin. The first goes straight on; the others turn right once, but never into the corridor.
     */
    static final Map<RoadSegment, List<VehicleRoute>> BY_ORIGIN =
            ORIGINS.stream().collect(Collectors.toMap(origin -> origin, VehicleRoute::routesFrom));

    /** Returns the detour along the next street to the right, from the corridor's first signal to its last. */
    static VehicleRoute detour(RoadSegment entry) {
        return follow(entry, "rlssslr");
    }

    private static List<VehicleRoute> routesFrom(RoadSegment origin) {
        List<VehicleRoute> routes = new ArrayList<>(List.of(follow(origin, "")));
        for (int before = 0; before < RoadJunction.LAST - 1 && !origin.isEntry(); before++) {
            VehicleRoute turning = follow(origin, "s".repeat(before) + "r");
            if (turning.roads.stream().noneMatch(RoadSegment::isOnCorridor)) {
                routes.add(turning);
            }
        }
        return routes;
    }

    /** @param turns right, left or straight at each junction; straight on after them */
    private static VehicleRoute follow(RoadSegment origin, String turns) {
        List<RoadSegment> roads = new ArrayList<>(List.of(origin));
        for (int i = 0; roads.getLast().to().hasSignal(); i++) {
            roads.add(roads.getLast().next(i < turns.length() ? turns.charAt(i) : 's'));
        }
        return new VehicleRoute(List.copyOf(roads));
    }

    String name() {
        return roads.getFirst().name() + "-" + roads.getLast().name() + "-" + roads.size();
    }

    List<String> edges() {
        return roads.stream().map(RoadSegment::name).toList();
    }
}
