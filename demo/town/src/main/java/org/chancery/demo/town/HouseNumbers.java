package org.chancery.demo.town;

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

    private record Frontage(BilingualName street, boolean eastWest, LineSegment line) {}

    private record Door(String building, String street, double offset) {}

    private static final List<Frontage> FRONTAGES = RoadSegment.ALL.stream()
            .map(road -> new Frontage(
                    StreetGenerator.streetName(road),
                    road.isEastWest(),
                    new LineSegment(
                            toCoordinate(road.from().position()),
                            toCoordinate(road.to().position()))))
            .toList();

    private HouseNumbers() {}

    /** Returns the addresses by building id. */
    static Map<String, String> of(List<ParcelGenerator.Building> buildings) {
        Map<String, Integer> last = new HashMap<>();
        return buildings.stream()
                .map(HouseNumbers::findDoor)
                .sorted(Comparator.comparingDouble(Door::offset))
                .collect(Collectors.toMap(
                        Door::building, door -> door.street() + last.merge(door.street(), 1, Integer::sum) + "号"));
    }

    private static Door findDoor(ParcelGenerator.Building building) {
        Coordinate at = toCoordinate(building.position());
        Frontage nearest = Collections.min(
                FRONTAGES,
                Comparator.comparingDouble(frontage -> frontage.line().distance(at)));
        return new Door(building.id(), nearest.street().zh(), nearest.eastWest() ? at.x : at.y);
    }

    private static Coordinate toCoordinate(LocalPoint point) {
        return new Coordinate(point.x(), point.y());
    }
}
