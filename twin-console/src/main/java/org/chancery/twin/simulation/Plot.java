package org.chancery.twin.simulation;

import java.util.List;
import org.locationtech.jts.geom.Geometry;

/** A quadrilateral of land: a block, a parcel or a building footprint. */
record Plot(Spot southWest, Spot southEast, Spot northEast, Spot northWest) {

    /** @param east from 0 to 1 @param north from 0 to 1 */
    Spot at(double east, double north) {
        return southWest.towards(southEast, east).towards(northWest.towards(northEast, east), north);
    }

    Spot middle() {
        return at(0.5, 0.5);
    }

    Plot part(double west, double south, double east, double north) {
        return new Plot(at(west, south), at(east, south), at(east, north), at(west, north));
    }

    Plot cell(int column, int columns, int row, int rows) {
        return part((double) column / columns, (double) row / rows, (column + 1.0) / columns, (row + 1.0) / rows);
    }

    Plot inset(double metres) {
        double across = metres / width();
        double up = metres / depth();
        return part(across, up, 1 - across, 1 - up);
    }

    double width() {
        return at(0, 0.5).distance(at(1, 0.5));
    }

    double depth() {
        return at(0.5, 0).distance(at(0.5, 1));
    }

    Geometry polygon() {
        return Spot.polygon(List.of(southWest, southEast, northEast, northWest));
    }
}
