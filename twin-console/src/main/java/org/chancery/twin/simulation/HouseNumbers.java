package org.chancery.twin.simulation;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.LineSegment;

/** Numbers buildings consecutively along their nearest street, starting from the west or south. */
final class HouseNumbers {

    private record Front(Name street, boolean eastWest, LineSegment line) {}

    private record Door(String building, String street, double along) {}

    private static final List<Front> FRONTS = Road.ALL.stream()
            .map(road -> new Front(
                    Streets.street(road),
                    road.runsEastWest(),
                    new LineSegment(onPlan(road.from().spot()), onPlan(road.to().spot()))))
            .toList();

    private HouseNumbers() {}

    /** Returns the addresses by building id. */
    static Map<String, String> of(List<Land.Building> buildings) {
        Map<String, Integer> last = new HashMap<>();
        return buildings.stream()
                .map(HouseNumbers::door)
                .sorted(Comparator.comparingDouble(Door::along))
                .collect(Collectors.toMap(
                        Door::building, door -> door.street() + last.merge(door.street(), 1, Integer::sum) + "号"));
    }

    private static Door door(Land.Building building) {
        Coordinate at = onPlan(building.spot());
        Front nearest = Collections.min(
                FRONTS, Comparator.comparingDouble(front -> front.line().distance(at)));
        return new Door(building.id(), nearest.street().zh(), nearest.eastWest() ? at.x : at.y);
    }

    private static Coordinate onPlan(Spot spot) {
        return new Coordinate(spot.x(), spot.y());
    }
}
