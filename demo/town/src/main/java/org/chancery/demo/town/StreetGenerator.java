package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** Generates the entities for roads and for the devices that monitor and control their traffic. */
public final class StreetGenerator {

    public static final String CORRIDOR = CityVocabulary.id(CityVocabulary.CORRIDOR, "camphor");

    static final String BUS_LINE = CityVocabulary.id(CityVocabulary.BUS_LINE, "1");
    static final int BUSES = 8;
    static final List<String> FLEET = IntStream.rangeClosed(1, BUSES)
            .mapToObj(number -> CityVocabulary.id(CityVocabulary.BUS, "1-" + number))
            .toList();

    /** The name suffixes of the two additional detectors at each corridor entry. */
    private static final List<String> EXTRA_DETECTOR_SUFFIXES = List.of("-b", "-c");

    private static final BilingualName AVENUE = new BilingualName("香樟大道", "Camphor Avenue");

    // Five of these names match the address list that the demo uses to register companies.
    private static final List<BilingualName> EAST_WEST = List.of(
            new BilingualName("红柳路", "Tamarisk Road"),
            new BilingualName("天池大道", "Tianchi Avenue"),
            AVENUE,
            new BilingualName("文津路", "Scholars Road"),
            new BilingualName("示范路", "Model Road"));
    private static final List<BilingualName> NORTH_SOUTH = List.of(
            new BilingualName("胡杨巷", "Poplar Lane"),
            new BilingualName("云杉街", "Spruce Street"),
            new BilingualName("钟楼街", "Bell Tower Street"),
            new BilingualName("银杏街", "Ginkgo Street"),
            new BilingualName("湖滨街", "Lakeside Street"));

    private StreetGenerator() {}

    static BilingualName streetName(RoadSegment road) {
        return road.isEastWest()
                ? EAST_WEST.get(road.from().row() - 1)
                : NORTH_SOUTH.get(road.from().column() - 1);
    }

    static List<CityEntity> entities() {
        List<CityEntity> all = new ArrayList<>();
        List<LocalPoint> axis = IntStream.rangeClosed(0, RoadJunction.LAST)
                .mapToObj(column -> new RoadJunction(column, RoadJunction.MIDDLE).position())
                .toList();
        all.add(AVENUE.toEntity(CityVocabulary.CORRIDOR, "camphor").withLocation(LocalPoint.line(axis)));
        RoadSegment.ALL.stream()
                .map(RoadSegment::to)
                .filter(RoadJunction::hasSignal)
                .distinct()
                .forEach(junction -> all.add(createSignal(junction)));
        for (RoadSegment road : RoadSegment.ALL) {
            all.add(createRoad(road));
            if (road.isEntry()) {
                all.addAll(createEntryDevices(road));
            } else if (road.hasDetector()) {
                all.add(createDetector(road, "", 0.7));
            }
        }
        BilingualName line = new BilingualName("1路公交", "Line 1");
        all.add(linkToCorridor(line.toEntity(CityVocabulary.BUS_LINE, "1"), true)
                .withLocation(LocalPoint.line(axis))
                .withProperty(CityVocabulary.PERIOD, 60));
        for (int i = 0; i < BUSES; i++) {
            all.add(linkToCorridor(line.numbered("车", "bus", i + 1).toEntity(CityVocabulary.BUS, "1-" + (i + 1)), true)
                    .withLocation((i % 2 == 0 ? axis.getFirst() : axis.getLast()).toPoint())
                    .withProperty(CityVocabulary.PERIOD, 10));
        }
        return all;
    }

    private static CityEntity createSignal(RoadJunction junction) {
        BilingualName across = NORTH_SOUTH.get(junction.column() - 1);
        BilingualName name = EAST_WEST.get(junction.row() - 1).append(across.zh() + "口", " at " + across.en());
        return linkToCorridor(
                        CityDistrict.locate(name.toEntity(CityVocabulary.SIGNAL, junction.name()), junction.position()),
                        junction.isOnCorridor())
                .withProperty(CityVocabulary.PERIOD, 60);
    }

    private static CityEntity createRoad(RoadSegment road) {
        CityEntity entity = CityDistrict.nearest(road.pointAt(0.5, 5))
                .assign(roadName(road).toEntity(CityVocabulary.ROAD, road.name()))
                .withLocation(LocalPoint.line(List.of(road.pointAt(0, 5), road.pointAt(1, 5))))
                .withProperty(CityVocabulary.SPEED_LIMIT, road.speedLimit())
                .withLinks(
                        CityVocabulary.NEXT_ROADS,
                        road.successors().stream().map(RoadSegment::id).toList());
        return linkToCorridor(
                road.to().hasSignal()
                        ? entity.withRelationship(
                                CityVocabulary.ENDS_AT, List.of(road.to().signalId()))
                        : entity,
                road.isOnCorridor());
    }

    private static BilingualName roadName(RoadSegment road) {
        RoadJunction from = road.from();
        RoadJunction to = road.to();
        int section = 1 + (road.isEastWest() ? Math.min(from.column(), to.column()) : Math.min(from.row(), to.row()));
        BilingualName heading = road.isEastWest()
                ? to.column() > from.column() ? new BilingualName("东", "east") : new BilingualName("西", "west")
                : to.row() > from.row() ? new BilingualName("北", "north") : new BilingualName("南", "south");
        return streetName(road)
                .append(section + "段" + heading.zh() + "行", " " + section + " " + heading.en() + "bound");
    }

    /** Creates three detectors on the same queue, which corroborate each other, and the sign ahead of them. */
    private static List<CityEntity> createEntryDevices(RoadSegment road) {
        List<CityEntity> detectors = List.of(
                createDetector(road, "", 0.7).withProperty(CityVocabulary.ENTRY, true),
                createDetector(road, EXTRA_DETECTOR_SUFFIXES.get(0), 0.6),
                createDetector(road, EXTRA_DETECTOR_SUFFIXES.get(1), 0.5));
        List<CityEntity> all = new ArrayList<>();
        for (CityEntity one : detectors) {
            all.add(one.withRelationship(
                    CityVocabulary.NEIGHBOURS,
                    detectors.stream()
                            .filter(other -> other != one)
                            .map(CityEntity::id)
                            .toList()));
        }
        CityEntity sign = roadName(road).append("诱导屏", ", sign").toEntity(CityVocabulary.SIGN, road.name());
        all.add(linkToCorridor(CityDistrict.locate(sign, road.pointAt(0.1, 13)), true)
                .withRelationship(CityVocabulary.OBSERVES, List.of(road.id()))
                .withRelationship(
                        CityVocabulary.DIVERSION,
                        VehicleRoute.detour(road).roads().stream()
                                .map(RoadSegment::id)
                                .toList())
                .withProperty(CityVocabulary.PERIOD, 60));
        return all;
    }

    private static CityEntity createDetector(RoadSegment road, String suffix, double fraction) {
        String letter = suffix.replace('-', ' ').toUpperCase(Locale.ROOT);
        CityEntity detector = roadName(road)
                .append("检测器" + letter, ", detector" + letter)
                .toEntity(CityVocabulary.DETECTOR, road.name() + suffix);
        return linkToCorridor(CityDistrict.locate(detector, road.pointAt(fraction, 5)), road.isOnCorridor())
                .withRelationship(CityVocabulary.OBSERVES, List.of(road.id()))
                .withProperty(CityVocabulary.PERIOD, road.isOnCorridor() ? 30 : 60);
    }

    private static CityEntity linkToCorridor(CityEntity entity, boolean onCorridor) {
        return onCorridor ? entity.withRelationship(CityVocabulary.ON_CORRIDOR, List.of(CORRIDOR)) : entity;
    }
}
