package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;
import org.locationtech.jts.geom.Geometry;

/** The centre, and four districts arranged around it in a pinwheel. */
enum District {
    CENTRE(new Name("云台区", "Cloud Terrace"), 2, 2, 4, 4, 1.0, "cccccccdddpk", 1.0),
    NORTH(new Name("书院区", "Academy Hill"), 0, 4, 4, 6, 0.5, "ddddddppkkkc", 0.9),
    EAST(new Name("新湖区", "New Lake"), 4, 2, 6, 6, 0.9, "dddddddcsskk", 0.96),
    SOUTH(new Name("铁炉区", "Ironworks"), 2, 0, 6, 2, 0.4, "iiiiiiiiddsc", 1.12),
    WEST(new Name("古渡区", "Old Ferry"), 0, 0, 2, 4, 0.2, "ddddddddccpk", 1.02);

    final Name called;

    /** The relative building height, from 0 to 1. */
    final double rise;

    /** The pool from which parcel uses are drawn, as {@link Use#letter}s. */
    final String uses;

    /** The PM2.5 level relative to the city as a whole. */
    final double dust;

    private final Junction southWest;
    private final Junction northEast;

    District(Name called, int west, int south, int east, int north, double rise, String uses, double dust) {
        this.called = called;
        this.southWest = new Junction(west, south);
        this.northEast = new Junction(east, north);
        this.rise = rise;
        this.uses = uses;
        this.dust = dust;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String id() {
        return Terms.id(Terms.DISTRICT, key());
    }

    Entity entity() {
        return called.of(Terms.DISTRICT, key()).at(Outlines.ALL.get(ordinal()));
    }

    /** Returns the entity with this location and the corresponding district. */
    static Entity place(Entity entity, Spot spot) {
        return around(spot).holding(entity.at(spot.point()));
    }

    static District around(Spot spot) {
        Geometry point = spot.point();
        return Stream.of(values())
                .min(Comparator.comparingDouble(
                        it -> Outlines.ALL.get(it.ordinal()).distance(point)))
                .orElseThrow();
    }

    static District of(Entity entity) {
        String id = entity.links(Terms.IN_DISTRICT).getFirst();
        return Stream.of(values()).filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    Entity holding(Entity entity) {
        return entity.linking(Terms.IN_DISTRICT, List.of(id()));
    }

    /** Returns the blocks, bounded by street centre lines. */
    List<Plot> blocks() {
        List<Plot> blocks = new ArrayList<>();
        for (int row = southWest.row(); row < northEast.row(); row++) {
            for (int column = southWest.column(); column < northEast.column(); column++) {
                blocks.add(new Plot(
                        spot(column, row), spot(column + 1, row), spot(column + 1, row + 1), spot(column, row + 1)));
            }
        }
        return blocks;
    }

    private Geometry outline() {
        List<Spot> ring = new ArrayList<>();
        int column = southWest.column();
        int row = southWest.row();
        while (column < northEast.column()) {
            ring.add(spot(column++, row));
        }
        while (row < northEast.row()) {
            ring.add(spot(column, row++));
        }
        while (column > southWest.column()) {
            ring.add(spot(column--, row));
        }
        while (row > southWest.row()) {
            ring.add(spot(column, row--));
        }
        return Spot.polygon(ring);
    }

    private static Spot spot(int column, int row) {
        return new Junction(column, row).spot();
    }

    private static final class Outlines {
        static final List<Geometry> ALL =
                Stream.of(values()).map(District::outline).toList();
    }
}
