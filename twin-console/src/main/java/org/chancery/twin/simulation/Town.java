package org.chancery.twin.simulation;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** Generates the whole city: parcels, streets and the requested number of devices. */
public final class Town {

    private static final int STATIONS_A_DISTRICT = 4;
    private static final int FEWEST_LAMPS_AND_METERS = 40;
    private static final int MOST_LAMPS = 1800;
    private static final int LAMPS_A_METER = 40;
    private static final int PERIOD = 60;

    private static final List<Map.Entry<String, Name>> POSTS = List.of(
            Map.entry("production", new Name("工业和信息化局", "industry bureau")),
            Map.entry("vehicles", new Name("交警大队", "traffic police")),
            Map.entry("fireworks", new Name("公安分局", "public security bureau")),
            Map.entry("earthworks", new Name("住房和城乡建设局", "construction bureau")),
            Map.entry("barbecues", new Name("城市管理局", "urban management bureau")),
            Map.entry("classes", new Name("教育局", "education bureau")),
            Map.entry("cleaning", new Name("环卫中心", "street cleaning centre")));

    private final List<Entity> all = new ArrayList<>();

    private Town() {}

    /** See {@link org.chancery.twin.SyntheticCity#entities}. */
    public static List<Entity> entities(long seed, int sensors) {
        Land land = new Land(seed);
        Town town = new Town();
        town.all.addAll(land.entities);
        town.all.addAll(Streets.entities());
        for (District district : District.values()) {
            town.stations(district);
            town.posts(district);
        }
        int rest = Math.max(
                FEWEST_LAMPS_AND_METERS,
                sensors - (int) town.all.stream().filter(Town::isDevice).count());
        int before = town.all.size();
        town.lamps(Math.min(MOST_LAMPS, rest / 2));
        town.meters(land.buildings, rest - (town.all.size() - before), seed);
        return List.copyOf(town.all);
    }

    static boolean isDevice(Entity entity) {
        return entity.value(Terms.PERIOD).isPresent();
    }

    /** Returns the local time as fractional hours, from 0 to 24. */
    static double hour(ZonedDateTime moment) {
        return moment.toLocalTime().toSecondOfDay() / 3600.0;
    }

    /** Returns a device's reporting period in seconds. */
    static int period(Entity device) {
        return ((Number) device.value(Terms.PERIOD).orElseThrow()).intValue();
    }

    private void stations(District district) {
        List<Plot> blocks = district.blocks();
        List<String> ids = IntStream.rangeClosed(1, STATIONS_A_DISTRICT)
                .mapToObj(number -> Terms.id(Terms.AIR_STATION, district.key() + "-" + number))
                .toList();
        for (int i = 0; i < STATIONS_A_DISTRICT; i++) {
            String own = ids.get(i);
            Plot block = blocks.get(i * (blocks.size() - 1) / (STATIONS_A_DISTRICT - 1));
            Name name = district.called.numbered("空气站", "air station", i + 1);
            device(
                    name.of(Terms.AIR_STATION, district.key() + "-" + (i + 1))
                            .linking(
                                    Terms.NEIGHBOURS,
                                    ids.stream().filter(id -> !id.equals(own)).toList()),
                    block.at(0.5, 0.035));
        }
    }

    private void posts(District district) {
        List<Plot> blocks = district.blocks();
        for (int i = 0; i < POSTS.size(); i++) {
            String measure = POSTS.get(i).getKey();
            Name body = POSTS.get(i).getValue();
            Entity post = district.called
                    .then(body.zh(), " " + body.en())
                    .of(Terms.POST, district.key() + "-" + measure)
                    .having(Terms.MEASURE, measure);
            device(post, blocks.get(i % blocks.size()).at(0.035, i < blocks.size() ? 0.35 : 0.65));
        }
    }

    /** Adds lamps evenly along the kerbs. Some get their own meter. */
    private void lamps(int count) {
        double apart = Road.ALL.stream().mapToDouble(Road::metres).sum() / count;
        Map<Name, Integer> numbers = new HashMap<>();
        double next = apart / 2;
        int made = 0;
        for (Road road : Road.ALL) {
            for (; next < road.metres(); next += apart) {
                Name street = Streets.street(road);
                Name name = street.numbered("路灯", "lamp", numbers.merge(street, 1, Integer::sum));
                Spot spot = road.at(0.04 + 0.92 * next / road.metres(), 13);
                Entity lamp = name.of(Terms.LAMP, String.valueOf(10_001 + made));
                device(lamp, spot);
                if (made++ % LAMPS_A_METER == 0) {
                    Entity meter = name.then("电表", ", meter").of(Terms.METER, "L" + (10_000 + made));
                    device(meter.linking(Terms.OBSERVES, List.of(lamp.id())), spot);
                }
            }
            next -= road.metres();
        }
    }

    private void meters(List<Land.Building> buildings, int count, long seed) {
        List<Land.Building> drawn = new ArrayList<>(buildings);
        Collections.shuffle(drawn, new Random(seed));
        for (int i = 0; i < count; i++) {
            Land.Building building = drawn.get(i % drawn.size());
            int number = i / drawn.size() + 1;
            Entity meter = building.name()
                    .then(number + "号电表", ", meter " + number)
                    .of(Terms.METER, String.valueOf(100_001 + i))
                    .linking(Terms.OBSERVES, List.of(building.id()));
            Spot spot =
                    new Spot(building.spot().x() + number - 1, building.spot().y());
            device(building.use() == Use.DWELLING ? meter.having(Terms.PERSONAL, true) : meter, spot);
        }
    }

    private void device(Entity entity, Spot spot) {
        all.add(District.place(entity, spot).having(Terms.PERIOD, PERIOD));
    }
}
