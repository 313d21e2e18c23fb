package org.chancery.demo.town;

import java.util.List;
import org.locationtech.jts.geom.Geometry;

/** A quadrilateral of land: a block, a parcel or a building footprint. */
record LandPlot(LocalPoint southWest, LocalPoint southEast, LocalPoint northEast, LocalPoint northWest) {

    /** @param east from 0 to 1 @param north from 0 to 1 */
    LocalPoint at(double east, double north) {
        return southWest.interpolate(southEast, east).interpolate(northWest.interpolate(northEast, east), north);
    }

    LocalPoint centre() {
        return at(0.5, 0.5);
    }

    LandPlot subPlot(double west, double south, double east, double north) {
        return new LandPlot(at(west, south), at(east, south), at(east, north), at(west, north));
    }

    LandPlot cell(int column, int columns, int row, int rows) {
        return subPlot((double) column / columns, (double) row / rows, (column + 1.0) / columns, (row + 1.0) / rows);
    }

    LandPlot inset(double metres) {
        double across = metres / width();
        double up = metres / depth();
        return subPlot(across, up, 1 - across, 1 - up);
    }

    double width() {
        return at(0, 0.5).distance(at(1, 0.5));
    }

    double depth() {
        return at(0.5, 0).distance(at(0.5, 1));
    }

    Geometry polygon() {
        return LocalPoint.polygon(List.of(southWest, southEast, northEast, northWest));
    }
}
