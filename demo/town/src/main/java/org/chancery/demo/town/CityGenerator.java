package org.chancery.demo.town;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** Generates the whole city: parcels, streets and the requested number of devices. */
public final class CityGenerator {

    private static final int STATIONS_PER_DISTRICT = 4;
    private static final int MIN_LAMPS_AND_METERS = 40;
    private static final int MAX_LAMPS = 1800;
    private static final int LAMPS_PER_METER = 40;
    private static final int PERIOD = 60;

    private static final List<Map.Entry<String, BilingualName>> POSTS = List.of(
            Map.entry("production", new BilingualName("工业和信息化局", "industry bureau")),
            Map.entry("vehicles", new BilingualName("交警大队", "traffic police")),
            Map.entry("fireworks", new BilingualName("公安分局", "public security bureau")),
            Map.entry("earthworks", new BilingualName("住房和城乡建设局", "construction bureau")),
            Map.entry("barbecues", new BilingualName("城市管理局", "urban management bureau")),
            Map.entry("classes", new BilingualName("教育局", "education bureau")),
            Map.entry("cleaning", new BilingualName("环卫中心", "street cleaning centre")));

    private final List<CityEntity> entities = new ArrayList<>();

    private CityGenerator() {}

    /** See {@link org.chancery.demo.town.SyntheticCity#entities}. */
    public static List<CityEntity> generate(long seed, int sensors) {
        ParcelGenerator parcels = new ParcelGenerator(seed);
        CityGenerator generator = new CityGenerator();
        generator.entities.addAll(parcels.entities);
        generator.entities.addAll(StreetGenerator.entities());
        for (CityDistrict district : CityDistrict.values()) {
            generator.addStations(district);
            generator.addPosts(district);
        }
        int remaining = Math.max(
                MIN_LAMPS_AND_METERS,
                sensors
                        - (int) generator.entities.stream()
                                .filter(CityGenerator::isDevice)
                                .count());
        int before = generator.entities.size();
        generator.addLamps(Math.min(MAX_LAMPS, remaining / 2));
        generator.addMeters(parcels.buildings, remaining - (generator.entities.size() - before), seed);
        return List.copyOf(generator.entities);
    }

    static boolean isDevice(CityEntity entity) {
        return entity.value(CityVocabulary.PERIOD).isPresent();
    }

    /** Returns the local time as fractional hours, from 0 to 24. */
    static double hourOfDay(ZonedDateTime moment) {
        return moment.toLocalTime().toSecondOfDay() / 3600.0;
    }

    /** Returns a device's reporting period in seconds. */
    static int period(CityEntity device) {
        return ((Number) device.value(CityVocabulary.PERIOD).orElseThrow()).intValue();
    }

    private void addStations(CityDistrict district) {
        List<LandPlot> blocks = district.blocks();
        List<String> ids = IntStream.rangeClosed(1, STATIONS_PER_DISTRICT)
                .mapToObj(number -> CityVocabulary.id(CityVocabulary.AIR_STATION, district.key() + "-" + number))
                .toList();
        for (int i = 0; i < STATIONS_PER_DISTRICT; i++) {
            String stationId = ids.get(i);
            LandPlot block = blocks.get(i * (blocks.size() - 1) / (STATIONS_PER_DISTRICT - 1));
            BilingualName name = district.displayName.numbered("空气站", "air station", i + 1);
            addDevice(
                    name.toEntity(CityVocabulary.AIR_STATION, district.key() + "-" + (i + 1))
                            .withRelationship(
                                    CityVocabulary.NEIGHBOURS,
                                    ids.stream()
                                            .filter(id -> !id.equals(stationId))
                                            .toList()),
                    block.at(0.5, 0.035));
        }
    }

    private void addPosts(CityDistrict district) {
        List<LandPlot> blocks = district.blocks();
        for (int i = 0; i < POSTS.size(); i++) {
            String measure = POSTS.get(i).getKey();
            BilingualName agency = POSTS.get(i).getValue();
            CityEntity post = district.displayName
                    .append(agency.zh(), " " + agency.en())
                    .toEntity(CityVocabulary.POST, district.key() + "-" + measure)
                    .withProperty(CityVocabulary.MEASURE, measure);
            addDevice(post, blocks.get(i % blocks.size()).at(0.035, i < blocks.size() ? 0.35 : 0.65));
        }
    }

    /** Adds lamps evenly along the kerbs. Some get their own meter. */
    private void addLamps(int count) {
        double spacing =
                RoadSegment.ALL.stream().mapToDouble(RoadSegment::lengthMetres).sum() / count;
        Map<BilingualName, Integer> numbers = new HashMap<>();
        double next = spacing / 2;
        int created = 0;
        for (RoadSegment road : RoadSegment.ALL) {
            for (; next < road.lengthMetres(); next += spacing) {
                BilingualName street = StreetGenerator.streetName(road);
                BilingualName name = street.numbered("路灯", "lamp", numbers.merge(street, 1, Integer::sum));
                LocalPoint position = road.pointAt(0.04 + 0.92 * next / road.lengthMetres(), 13);
                CityEntity lamp = name.toEntity(CityVocabulary.LAMP, String.valueOf(10_001 + created));
                addDevice(lamp, position);
                if (created++ % LAMPS_PER_METER == 0) {
                    CityEntity meter =
                            name.append("电表", ", meter").toEntity(CityVocabulary.METER, "L" + (10_000 + created));
                    addDevice(meter.withRelationship(CityVocabulary.OBSERVES, List.of(lamp.id())), position);
                }
            }
            next -= road.lengthMetres();
        }
    }

    private void addMeters(List<ParcelGenerator.Building> buildings, int count, long seed) {
        List<ParcelGenerator.Building> shuffled = new ArrayList<>(buildings);
        Collections.shuffle(shuffled, new Random(seed));
        for (int i = 0; i < count; i++) {
            ParcelGenerator.Building building = shuffled.get(i % shuffled.size());
            int number = i / shuffled.size() + 1;
            CityEntity meter = building.name()
                    .append(number + "号电表", ", meter " + number)
                    .toEntity(CityVocabulary.METER, String.valueOf(100_001 + i))
                    .withRelationship(CityVocabulary.OBSERVES, List.of(building.id()));
            LocalPoint position = new LocalPoint(
                    building.position().x() + number - 1, building.position().y());
            addDevice(
                    building.use() == LandUse.DWELLING ? meter.withProperty(CityVocabulary.PERSONAL, true) : meter,
                    position);
        }
    }

    private void addDevice(CityEntity entity, LocalPoint position) {
        entities.add(CityDistrict.locate(entity, position).withProperty(CityVocabulary.PERIOD, PERIOD));
    }
}
