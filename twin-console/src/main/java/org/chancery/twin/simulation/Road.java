package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import org.chancery.twin.Terms;

/** A one-way road between two adjacent junctions. */
record Road(Junction from, Junction to) {

    static final List<Road> ALL = all();

    private static List<Road> all() {
        List<Road> roads = new ArrayList<>();
        for (int street = 1; street < Junction.LAST; street++) {
            for (int i = 0; i < Junction.LAST; i++) {
                Road east = new Road(new Junction(i, street), new Junction(i + 1, street));
                Road north = new Road(new Junction(street, i), new Junction(street, i + 1));
                roads.addAll(List.of(east, east.back(), north, north.back()));
            }
        }
        return List.copyOf(roads);
    }

    /** Returns a name such as {@code A3B3}, which is also the SUMO edge id. */
    String name() {
        return from.name() + to.name();
    }

    String id() {
        return Terms.id(Terms.ROAD, name());
    }

    Road back() {
        return new Road(to, from);
    }

    /** @param turn the turn at the end of this road: {@code r} right, {@code l} left, {@code s} straight on */
    Road next(char turn) {
        int east = to.column() - from.column();
        int north = to.row() - from.row();
        return new Road(
                to,
                switch (turn) {
                    case 'r' -> new Junction(to.column() + north, to.row() - east);
                    case 'l' -> new Junction(to.column() - north, to.row() + east);
                    default -> new Junction(to.column() + east, to.row() + north);
                });
    }

    /** Returns the SUMO ids of the general traffic lanes. The corridor also has a kerb lane, number 0. */
    List<String> lanes() {
        return isOnCorridor() ? List.of(name() + "_1", name() + "_2") : List.of(name() + "_0");
    }

    boolean runsEastWest() {
        return from.row() == to.row();
    }

    boolean isOnCorridor() {
        return from.isOnCorridor() && to.isOnCorridor();
    }

    /** Returns whether traffic enters the corridor on this road. */
    boolean isEntry() {
        return isOnCorridor() && !from.hasSignal();
    }

    /** Returns whether this road has a detector. */
    boolean isWatched() {
        return to.hasSignal() || isOnCorridor();
    }

    /** Returns the speed limit in km/h. */
    int speedLimit() {
        return isOnCorridor() ? 60 : 50;
    }

    double metres() {
        return from.spot().distance(to.spot());
    }

    /** Returns the end-to-end travel time at the speed limit. */
    double freeSeconds() {
        return metres() * 3.6 / speedLimit();
    }

    /**
     * @param share the fraction of the road's length
     * @param aside metres to the right of the centre line
     */
    Spot at(double share, double aside) {
        return from.spot().towards(to.spot(), share).aside(from.spot(), to.spot(), aside);
    }
}
