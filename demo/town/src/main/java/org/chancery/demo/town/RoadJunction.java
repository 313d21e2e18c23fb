package org.chancery.demo.town;

import java.util.SplittableRandom;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * A node of the city's 7 × 7 grid. The inner 5 × 5 have signals; roads leave the city at the outer ones. Positions do
 * not depend on the seed, so one traffic recording fits every generated city.
 *
 * @param column from 0 in the west to 6
 * @param row from 0 in the south to 6
 */
record RoadJunction(int column, int row) {

    static final int LAST = 6;
    static final int MIDDLE = 3;

    private static final int[] EAST = {-1380, -850, -430, 0, 420, 860, 1390};
    private static final int[] NORTH = {-1130, -780, -410, 0, 400, 790, 1120};

    /** Returns a name such as {@code D3}. */
    String name() {
        return (char) ('A' + column) + "" + row;
    }

    boolean hasSignal() {
        return column > 0 && column < LAST && row > 0 && row < LAST;
    }

    boolean isOnCorridor() {
        return row == MIDDLE;
    }

    String signalId() {
        return CityVocabulary.id(CityVocabulary.SIGNAL, name());
    }

    LocalPoint position() {
        SplittableRandom random = new SplittableRandom(column * 31L + row);
        double jitter = isOnCorridor() ? 14 : 42;
        // Pull the corners inwards, as in a city that grew from its centre.
        double x = EAST[column] * (column % LAST == 0 ? 1 - 0.013 * (row - MIDDLE) * (row - MIDDLE) : 1);
        double y = NORTH[row] * (row % LAST == 0 ? 1 - 0.007 * (column - MIDDLE) * (column - MIDDLE) : 1);
        return new LocalPoint(x + random.nextDouble(-jitter, jitter), y + random.nextDouble(-jitter, jitter));
    }
}
