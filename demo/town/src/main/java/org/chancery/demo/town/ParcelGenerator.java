package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** Generates parcels, their buildings, and the schools and companies in them. */
final class ParcelGenerator {

    record Building(String id, BilingualName name, CityDistrict district, LandUse use, LocalPoint position) {}

    private record BusinessType(String sector, BilingualName companySuffix, BilingualName licence) {}

    private static final List<BilingualName> NAME_PREFIXES =
            parseNames("青Green 金Golden 银Silver 白White 红Red 紫Purple 晨Morning 晚Evening 春Spring 夏Summer 秋Autumn 冬Winter"
                    + " 静Quiet 明Bright 远Far 高High 长Long 清Clear 新New");
    private static final List<BilingualName> NAME_STEMS =
            parseNames("松Pine 竹Bamboo 梅Plum 荷Lotus 柳Willow 桂Laurel 鹤Crane 燕Swallow 石Stone 泉Well 溪Brook 岭Ridge 桥Bridge"
                    + " 月Moon 星Star 帆Sail 禾Grain 杉Fir");

    private static final BilingualName BUSINESS_LICENCE = new BilingualName("营业执照", "business licence");
    private static final BusinessType FACTORY = new BusinessType(
            "manufacturing", new BilingualName("制造", "Manufacturing"), new BilingualName("排污许可证", "discharge permit"));
    private static final BusinessType BUILDER = new BusinessType(
            "construction", new BilingualName("建设", "Construction"), new BilingualName("施工许可证", "building permit"));
    private static final List<BusinessType> SHOPS = List.of(
            new BusinessType(
                    "catering", new BilingualName("餐饮", "Catering"), new BilingualName("食品经营许可证", "food licence")),
            new BusinessType("retail", new BilingualName("商贸", "Trading"), BUSINESS_LICENCE),
            new BusinessType("services", new BilingualName("咨询", "Consulting"), BUSINESS_LICENCE));

    private static final int PARCELS_PER_SIDE = 3;

    final List<CityEntity> entities = new ArrayList<>();
    final List<Building> buildings = new ArrayList<>();

    private final SplittableRandom random;
    private int parcelCount;

    ParcelGenerator(long seed) {
        random = new SplittableRandom(seed);
        for (CityDistrict district : CityDistrict.values()) {
            entities.add(district.toEntity());
            // Every district gets a school, a building site and a factory, so smog measures always have targets.
            List<LandUse> requiredUses =
                    new ArrayList<>(List.of(LandUse.PUBLIC, LandUse.SITE, LandUse.INDUSTRY, LandUse.PARK));
            for (LandPlot block : district.blocks()) {
                subdivide(block.inset(17), district, requiredUses);
            }
        }
        Map<String, String> addresses = HouseNumbers.of(buildings);
        entities.replaceAll(it -> addresses.containsKey(it.id())
                ? it.withProperty(CityVocabulary.STREET_ADDRESS, addresses.get(it.id()))
                : it);
    }

    private static List<BilingualName> parseNames(String pairs) {
        return List.of(pairs.split(" ")).stream()
                .map(pair -> new BilingualName(pair.substring(0, 1), pair.substring(1)))
                .toList();
    }

    private void subdivide(LandPlot block, CityDistrict district, List<LandUse> requiredUses) {
        double[] across = randomCuts();
        double[] up = randomCuts();
        int reservedIndex = requiredUses.isEmpty() ? -1 : random.nextInt(PARCELS_PER_SIDE * PARCELS_PER_SIDE);
        for (int i = 0; i < PARCELS_PER_SIDE * PARCELS_PER_SIDE; i++) {
            int column = i % PARCELS_PER_SIDE;
            int row = i / PARCELS_PER_SIDE;
            LandUse use = i == reservedIndex
                    ? requiredUses.removeFirst()
                    : LandUse.of(district.uses.charAt(random.nextInt(district.uses.length())));
            addParcel(
                    block.subPlot(across[column], up[row], across[column + 1], up[row + 1])
                            .inset(3),
                    district,
                    use);
        }
    }

    private double[] randomCuts() {
        return new double[] {0, random.nextDouble(0.27, 0.39), random.nextDouble(0.61, 0.73), 1};
    }

    private void addParcel(LandPlot plot, CityDistrict district, LandUse use) {
        // The list lengths are coprime, so no pair repeats until all have been used.
        BilingualName first = NAME_PREFIXES.get(parcelCount % NAME_PREFIXES.size());
        BilingualName second = NAME_STEMS.get(parcelCount % NAME_STEMS.size());
        BilingualName stem = first.append(second.zh(), " " + second.en());
        BilingualName name = stem.append(use.suffix.zh(), use.suffix.en());
        String key = String.valueOf(1001 + parcelCount++);
        CityEntity parcel = district.assign(name.toEntity(CityVocabulary.PARCEL, key)
                .withLocation(plot.polygon())
                .withProperty(CityVocabulary.USE, use.term()));
        entities.add(parcel);
        if (use == LandUse.PARK) {
            return;
        }
        int before = buildings.size();
        addBuildings(plot.inset(3), parcel.id(), key, name, district, use);
        Building premises = buildings.get(random.nextInt(before, buildings.size()));
        switch (use) {
            case PUBLIC ->
                entities.add(placeIn(stem.append("学校", " School").toEntity(CityVocabulary.SCHOOL, key), premises));
            case INDUSTRY -> addCompany(key, stem, FACTORY, premises);
            case SITE -> addCompany(key, stem, BUILDER, premises);
            case COMMERCE -> addCompany(key, stem, SHOPS.get(random.nextInt(SHOPS.size())), premises);
            default -> {}
        }
    }

    private void addBuildings(
            LandPlot plot, String parcel, String key, BilingualName estate, CityDistrict district, LandUse use) {
        int columns = (int) Math.max(2, Math.round(plot.width() / use.lotSize(district)));
        int rows = (int) Math.max(2, Math.round(plot.depth() / use.lotSize(district)));
        double heightFactor = district.heightFactor * random.nextDouble(0.3, 1);
        int number = 0;
        for (int i = 0; i < columns * rows; i++) {
            if (i > 0 && random.nextDouble() < (use == LandUse.SITE ? 0.5 : 0.1)) {
                continue;
            }
            double side = (1 - use.widthShare * random.nextDouble(0.8, 1.05)) / 2;
            double front = (1 - use.depthShare * random.nextDouble(0.85, 1.15) - 0.2 * (1 - district.heightFactor)) / 2;
            LandPlot footprint =
                    plot.cell(i % columns, columns, i / columns, rows).subPlot(side, front, 1 - side, 1 - front);
            double share =
                    heightFactor * (use == LandUse.COMMERCE ? random.nextDouble(0.15, 1) : random.nextDouble(0.8, 1));
            BilingualName name = estate.append(++number + "栋", " " + number);
            CityEntity building = district.assign(name.toEntity(CityVocabulary.BUILDING, key + "-" + number))
                    .withLocation(footprint.polygon())
                    .withProperty(CityVocabulary.USE, use.term())
                    .withProperty(
                            CityVocabulary.HEIGHT, (int) (use.minHeight + (use.maxHeight - use.minHeight) * share))
                    .withRelationship(CityVocabulary.ON_PARCEL, List.of(parcel));
            entities.add(building);
            buildings.add(new Building(building.id(), name, district, use, footprint.centre()));
        }
    }

    private void addCompany(String key, BilingualName stem, BusinessType business, Building premises) {
        BilingualName name =
                stem.append(business.companySuffix.zh() + "有限公司", " " + business.companySuffix.en() + " Ltd");
        CityEntity company = placeIn(name.toEntity(CityVocabulary.COMPANY, key), premises)
                .withProperty(CityVocabulary.SECTOR, business.sector);
        entities.add(company);
        entities.add(premises.district
                .assign(name.append(business.licence.zh(), ", " + business.licence.en())
                        .toEntity(CityVocabulary.LICENCE, key))
                .withLocation(premises.position.toPoint())
                .withRelationship(CityVocabulary.HOLDER, List.of(company.id())));
    }

    private static CityEntity placeIn(CityEntity entity, Building premises) {
        return premises.district
                .assign(entity.withLocation(premises.position.toPoint()))
                .withRelationship(CityVocabulary.IN_BUILDING, List.of(premises.id));
    }
}
