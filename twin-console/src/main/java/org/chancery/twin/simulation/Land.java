package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** Generates parcels, their buildings, and the schools and companies in them. */
final class Land {

    record Building(String id, Name name, District district, Use use, Spot spot) {}

    private record Trade(String sector, Name company, Name licence) {}

    private static final List<Name> FIRST =
            names("青Green 金Golden 银Silver 白White 红Red 紫Purple 晨Morning 晚Evening 春Spring 夏Summer 秋Autumn 冬Winter"
                    + " 静Quiet 明Bright 远Far 高High 长Long 清Clear 新New");
    private static final List<Name> SECOND =
            names("松Pine 竹Bamboo 梅Plum 荷Lotus 柳Willow 桂Laurel 鹤Crane 燕Swallow 石Stone 泉Well 溪Brook 岭Ridge 桥Bridge"
                    + " 月Moon 星Star 帆Sail 禾Grain 杉Fir");

    private static final Name BUSINESS = new Name("营业执照", "business licence");
    private static final Trade WORKS =
            new Trade("manufacturing", new Name("制造", "Manufacturing"), new Name("排污许可证", "discharge permit"));
    private static final Trade BUILDER =
            new Trade("construction", new Name("建设", "Construction"), new Name("施工许可证", "building permit"));
    private static final List<Trade> SHOPS = List.of(
            new Trade("catering", new Name("餐饮", "Catering"), new Name("食品经营许可证", "food licence")),
            new Trade("retail", new Name("商贸", "Trading"), BUSINESS),
            new Trade("services", new Name("咨询", "Consulting"), BUSINESS));

    private static final int PARCELS_A_SIDE = 3;

    final List<Entity> entities = new ArrayList<>();
    final List<Building> buildings = new ArrayList<>();

    private final SplittableRandom random;
    private int parcels;

    Land(long seed) {
        random = new SplittableRandom(seed);
        for (District district : District.values()) {
            entities.add(district.entity());
            // Every district gets a school, a building site and a factory, so smog measures always have targets.
            List<Use> owed = new ArrayList<>(List.of(Use.PUBLIC, Use.SITE, Use.INDUSTRY, Use.PARK));
            for (Plot block : district.blocks()) {
                divide(block.inset(17), district, owed);
            }
        }
        Map<String, String> addresses = HouseNumbers.of(buildings);
        entities.replaceAll(
                it -> addresses.containsKey(it.id()) ? it.having(Terms.STREET_ADDRESS, addresses.get(it.id())) : it);
    }

    private static List<Name> names(String pairs) {
        return List.of(pairs.split(" ")).stream()
                .map(pair -> new Name(pair.substring(0, 1), pair.substring(1)))
                .toList();
    }

    private void divide(Plot block, District district, List<Use> owed) {
        double[] across = cuts();
        double[] up = cuts();
        int kept = owed.isEmpty() ? -1 : random.nextInt(PARCELS_A_SIDE * PARCELS_A_SIDE);
        for (int i = 0; i < PARCELS_A_SIDE * PARCELS_A_SIDE; i++) {
            int column = i % PARCELS_A_SIDE;
            int row = i / PARCELS_A_SIDE;
            Use use = i == kept
                    ? owed.removeFirst()
                    : Use.of(district.uses.charAt(random.nextInt(district.uses.length())));
            parcel(
                    block.part(across[column], up[row], across[column + 1], up[row + 1])
                            .inset(3),
                    district,
                    use);
        }
    }

    private double[] cuts() {
        return new double[] {0, random.nextDouble(0.27, 0.39), random.nextDouble(0.61, 0.73), 1};
    }

    private void parcel(Plot plot, District district, Use use) {
        // The list lengths are coprime, so no pair repeats until all have been used.
        Name first = FIRST.get(parcels % FIRST.size());
        Name second = SECOND.get(parcels % SECOND.size());
        Name stem = first.then(second.zh(), " " + second.en());
        Name name = stem.then(use.suffix.zh(), use.suffix.en());
        String key = String.valueOf(1001 + parcels++);
        Entity parcel =
                district.holding(name.of(Terms.PARCEL, key).at(plot.polygon()).having(Terms.USE, use.term()));
        entities.add(parcel);
        if (use == Use.PARK) {
            return;
        }
        int before = buildings.size();
        build(plot.inset(3), parcel.id(), key, name, district, use);
        Building seat = buildings.get(random.nextInt(before, buildings.size()));
        switch (use) {
            case PUBLIC -> entities.add(housed(stem.then("学校", " School").of(Terms.SCHOOL, key), seat));
            case INDUSTRY -> company(key, stem, WORKS, seat);
            case SITE -> company(key, stem, BUILDER, seat);
            case COMMERCE -> company(key, stem, SHOPS.get(random.nextInt(SHOPS.size())), seat);
            default -> {}
        }
    }

    private void build(Plot plot, String parcel, String key, Name estate, District district, Use use) {
        int columns = (int) Math.max(2, Math.round(plot.width() / use.lot(district)));
        int rows = (int) Math.max(2, Math.round(plot.depth() / use.lot(district)));
        double tall = district.rise * random.nextDouble(0.3, 1);
        int number = 0;
        for (int i = 0; i < columns * rows; i++) {
            if (i > 0 && random.nextDouble() < (use == Use.SITE ? 0.5 : 0.1)) {
                continue;
            }
            double side = (1 - use.wide * random.nextDouble(0.8, 1.05)) / 2;
            double front = (1 - use.deep * random.nextDouble(0.85, 1.15) - 0.2 * (1 - district.rise)) / 2;
            Plot ground = plot.cell(i % columns, columns, i / columns, rows).part(side, front, 1 - side, 1 - front);
            double share = tall * (use == Use.COMMERCE ? random.nextDouble(0.15, 1) : random.nextDouble(0.8, 1));
            Name name = estate.then(++number + "栋", " " + number);
            Entity building = district.holding(name.of(Terms.BUILDING, key + "-" + number))
                    .at(ground.polygon())
                    .having(Terms.USE, use.term())
                    .having(Terms.HEIGHT, (int) (use.lowest + (use.highest - use.lowest) * share))
                    .linking(Terms.ON_PARCEL, List.of(parcel));
            entities.add(building);
            buildings.add(new Building(building.id(), name, district, use, ground.middle()));
        }
    }

    private void company(String key, Name stem, Trade trade, Building seat) {
        Name name = stem.then(trade.company.zh() + "有限公司", " " + trade.company.en() + " Ltd");
        Entity company = housed(name.of(Terms.COMPANY, key), seat).having(Terms.SECTOR, trade.sector);
        entities.add(company);
        entities.add(seat.district
                .holding(
                        name.then(trade.licence.zh(), ", " + trade.licence.en()).of(Terms.LICENCE, key))
                .at(seat.spot.point())
                .linking(Terms.HOLDER, List.of(company.id())));
    }

    private static Entity housed(Entity entity, Building seat) {
        return seat.district.holding(entity.at(seat.spot.point())).linking(Terms.IN_BUILDING, List.of(seat.id));
    }
}
