package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Geometry;

/** The centre, and four districts arranged around it in a pinwheel. */
enum CityDistrict {
    CENTRE(new BilingualName("云台区", "Cloud Terrace"), 2, 2, 4, 4, 1.0, "cccccccdddpk", 1.0),
    NORTH(new BilingualName("书院区", "Academy Hill"), 0, 4, 4, 6, 0.5, "ddddddppkkkc", 0.9),
    EAST(new BilingualName("新湖区", "New Lake"), 4, 2, 6, 6, 0.9, "dddddddcsskk", 0.96),
    SOUTH(new BilingualName("铁炉区", "Ironworks"), 2, 0, 6, 2, 0.4, "iiiiiiiiddsc", 1.12),
    WEST(new BilingualName("古渡区", "Old Ferry"), 0, 0, 2, 4, 0.2, "ddddddddccpk", 1.02);

    final BilingualName displayName;

    /** The relative building height, from 0 to 1. */
    final double heightFactor;

    /** The pool from which parcel uses are drawn, as {@link LandUse#letter}s. */
    final String uses;

    /** The PM2.5 level relative to the city as a whole. */
    final double pollutionFactor;

    private final RoadJunction southWest;
    private final RoadJunction northEast;

    CityDistrict(
            BilingualName displayName,
            int west,
            int south,
            int east,
            int north,
            double heightFactor,
            String uses,
            double pollutionFactor) {
        this.displayName = displayName;
        this.southWest = new RoadJunction(west, south);
        this.northEast = new RoadJunction(east, north);
        this.heightFactor = heightFactor;
        this.uses = uses;
        this.pollutionFactor = pollutionFactor;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String id() {
        return CityVocabulary.id(CityVocabulary.DISTRICT, key());
    }

    CityEntity toEntity() {
        return displayName.toEntity(CityVocabulary.DISTRICT, key()).withLocation(Outlines.ALL.get(ordinal()));
    }

    /** Returns the entity with this location and the corresponding district. */
    static CityEntity locate(CityEntity entity, LocalPoint position) {
        return nearest(position).assign(entity.withLocation(position.toPoint()));
    }

    static CityDistrict nearest(LocalPoint position) {
        Geometry point = position.toPoint();
        return Stream.of(values())
                .min(Comparator.comparingDouble(
                        it -> Outlines.ALL.get(it.ordinal()).distance(point)))
                .orElseThrow();
    }

    static CityDistrict of(CityEntity entity) {
        String id = entity.links(CityVocabulary.IN_DISTRICT).getFirst();
        return Stream.of(values()).filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    CityEntity assign(CityEntity entity) {
        return entity.withRelationship(CityVocabulary.IN_DISTRICT, List.of(id()));
    }

    /** Returns the blocks, bounded by street centre lines. */
    List<LandPlot> blocks() {
        List<LandPlot> blocks = new ArrayList<>();
        for (int row = southWest.row(); row < northEast.row(); row++) {
            for (int column = southWest.column(); column < northEast.column(); column++) {
                blocks.add(new LandPlot(
                        position(column, row),
                        position(column + 1, row),
                        position(column + 1, row + 1),
                        position(column, row + 1)));
            }
        }
        return blocks;
    }

    private Geometry outline() {
        List<LocalPoint> ring = new ArrayList<>();
        int column = southWest.column();
        int row = southWest.row();
        while (column < northEast.column()) {
            ring.add(position(column++, row));
        }
        while (row < northEast.row()) {
            ring.add(position(column, row++));
        }
        while (column > southWest.column()) {
            ring.add(position(column--, row));
        }
        while (row > southWest.row()) {
            ring.add(position(column, row--));
        }
        return LocalPoint.polygon(ring);
    }

    private static LocalPoint position(int column, int row) {
        return new RoadJunction(column, row).position();
    }

    private static final class Outlines {
        static final List<Geometry> ALL =
                Stream.of(values()).map(CityDistrict::outline).toList();
    }
}
