package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** Generates the entities for roads and for the devices that monitor and control their traffic. */
public final class Streets {

    public static final String CORRIDOR = Terms.id(Terms.CORRIDOR, "camphor");

    static final String BUS_LINE = Terms.id(Terms.BUS_LINE, "1");
    static final int BUSES = 8;
    static final List<String> FLEET = IntStream.rangeClosed(1, BUSES)
            .mapToObj(number -> Terms.id(Terms.BUS, "1-" + number))
            .toList();

    /** The name suffixes of the two additional detectors at each corridor entry. */
    static final List<String> BESIDE = List.of("-b", "-c");

    private static final Name AVENUE = new Name("香樟大道", "Camphor Avenue");

    // Five of these names match the address list that the demo uses to register companies.
    private static final List<Name> EAST_WEST = List.of(
            new Name("红柳路", "Tamarisk Road"),
            new Name("天池大道", "Tianchi Avenue"),
            AVENUE,
            new Name("文津路", "Scholars Road"),
            new Name("示范路", "Model Road"));
    private static final List<Name> NORTH_SOUTH = List.of(
            new Name("胡杨巷", "Poplar Lane"),
            new Name("云杉街", "Spruce Street"),
            new Name("钟楼街", "Bell Tower Street"),
            new Name("银杏街", "Ginkgo Street"),
            new Name("湖滨街", "Lakeside Street"));

    private Streets() {}

    static String sign(Road entry) {
        return Terms.id(Terms.SIGN, entry.name());
    }

    static Name street(Road road) {
        return road.runsEastWest()
                ? EAST_WEST.get(road.from().row() - 1)
                : NORTH_SOUTH.get(road.from().column() - 1);
    }

    static List<Entity> entities() {
        List<Entity> all = new ArrayList<>();
        List<Spot> axis = IntStream.rangeClosed(0, Junction.LAST)
                .mapToObj(column -> new Junction(column, Junction.MIDDLE).spot())
                .toList();
        all.add(AVENUE.of(Terms.CORRIDOR, "camphor").at(Spot.line(axis)));
        Road.ALL.stream()
                .map(Road::to)
                .filter(Junction::hasSignal)
                .distinct()
                .forEach(junction -> all.add(signal(junction)));
        for (Road road : Road.ALL) {
            all.add(road(road));
            if (road.isEntry()) {
                all.addAll(entry(road));
            } else if (road.isWatched()) {
                all.add(detector(road, "", 0.7));
            }
        }
        Name line = new Name("1路公交", "Line 1");
        all.add(along(line.of(Terms.BUS_LINE, "1"), true).at(Spot.line(axis)).having(Terms.PERIOD, 60));
        for (int i = 0; i < BUSES; i++) {
            all.add(along(line.numbered("车", "bus", i + 1).of(Terms.BUS, "1-" + (i + 1)), true)
                    .at((i % 2 == 0 ? axis.getFirst() : axis.getLast()).point())
                    .having(Terms.PERIOD, 10));
        }
        return all;
    }

    private static Entity signal(Junction junction) {
        Name across = NORTH_SOUTH.get(junction.column() - 1);
        Name name = EAST_WEST.get(junction.row() - 1).then(across.zh() + "口", " at " + across.en());
        return along(District.place(name.of(Terms.SIGNAL, junction.name()), junction.spot()), junction.isOnCorridor())
                .having(Terms.PERIOD, 60);
    }

    private static Entity road(Road road) {
        Entity entity = District.around(road.at(0.5, 5))
                .holding(name(road).of(Terms.ROAD, road.name()))
                .at(Spot.line(List.of(road.at(0, 5), road.at(1, 5))))
                .having(Terms.SPEED_LIMIT, road.speedLimit());
        return along(
                road.to().hasSignal()
                        ? entity.linking(Terms.ENDS_AT, List.of(road.to().signal()))
                        : entity,
                road.isOnCorridor());
    }

    private static Name name(Road road) {
        Junction from = road.from();
        Junction to = road.to();
        int section = 1 + (road.runsEastWest() ? Math.min(from.column(), to.column()) : Math.min(from.row(), to.row()));
        Name heading = road.runsEastWest()
                ? to.column() > from.column() ? new Name("东", "east") : new Name("西", "west")
                : to.row() > from.row() ? new Name("北", "north") : new Name("南", "south");
        return street(road).then(section + "段" + heading.zh() + "行", " " + section + " " + heading.en() + "bound");
    }

    /** Creates three detectors on the same queue, which corroborate each other, and the sign ahead of them. */
    private static List<Entity> entry(Road road) {
        List<Entity> three = List.of(
                detector(road, "", 0.7).having(Terms.ENTRY, true),
                detector(road, BESIDE.get(0), 0.6),
                detector(road, BESIDE.get(1), 0.5));
        List<Entity> all = new ArrayList<>();
        for (Entity one : three) {
            all.add(one.linking(
                    Terms.NEIGHBOURS,
                    three.stream().filter(other -> other != one).map(Entity::id).toList()));
        }
        Entity sign = name(road).then("诱导屏", ", sign").of(Terms.SIGN, road.name());
        all.add(along(District.place(sign, road.at(0.1, 13)), true).having(Terms.PERIOD, 60));
        return all;
    }

    private static Entity detector(Road road, String suffix, double share) {
        String letter = suffix.replace('-', ' ').toUpperCase(Locale.ROOT);
        Entity detector =
                name(road).then("检测器" + letter, ", detector" + letter).of(Terms.DETECTOR, road.name() + suffix);
        return along(District.place(detector, road.at(share, 5)), road.isOnCorridor())
                .linking(Terms.OBSERVES, List.of(road.id()))
                .having(Terms.PERIOD, road.isOnCorridor() ? 30 : 60);
    }

    private static Entity along(Entity entity, boolean onCorridor) {
        return onCorridor ? entity.linking(Terms.ON_CORRIDOR, List.of(CORRIDOR)) : entity;
    }
}
