package org.chancery.demo.town;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.junit.jupiter.api.Test;

class SyntheticCityTest {

    private static final List<CityEntity> CITY = SyntheticCity.entities(1, 300);
    private static final Map<String, CityEntity> BY_ID =
            CITY.stream().collect(Collectors.toMap(CityEntity::id, it -> it));

    private static Stream<CityEntity> all(String type) {
        return CITY.stream().filter(it -> it.type().equals(type));
    }

    private static long devices(List<CityEntity> city) {
        return city.stream()
                .filter(it -> it.value(CityVocabulary.PERIOD).isPresent())
                .count();
    }

    @Test
    void seedAlwaysGivesTheSameTownAndAnotherSeedAnother() {
        assertThat(SyntheticCity.entities(1, 300).equals(CITY)).isTrue();
        assertThat(SyntheticCity.entities(2, 300).equals(CITY)).isFalse();
    }

    @Test
    void hasAsManyDevicesAsAreAskedFor() {
        assertThat(devices(CITY)).isEqualTo(300);
        assertThat(devices(SyntheticCity.entities(1, 10_000))).isEqualTo(10_000);
        assertThat(devices(SyntheticCity.entities(1, 0))).isEqualTo(237);
    }

    @Test
    void everythingHasAPlaceAndTwoNamesAndLinksOnlyToWhatIsThere() {
        for (CityEntity entity : CITY) {
            assertThat(entity.location().orElseThrow().isValid())
                    .as(entity.id())
                    .isTrue();
            assertThat(entity.name("zh-CN")).isNotEqualTo(entity.name("en"));
            entity.attributes().keySet().stream()
                    .flatMap(name -> entity.links(name).stream())
                    .forEach(id -> assertThat(BY_ID.containsKey(id)).as(id).isTrue());
        }
    }

    @Test
    void buildingsLieInTheirParcelsAndDistricts() {
        assertThat(all(CityVocabulary.BUILDING).count()).isBetween(2_000L, 4_000L);
        assertThat(all(CityVocabulary.BUILDING)).allMatch(it -> isWithin(it, CityVocabulary.ON_PARCEL));
        assertThat(all(CityVocabulary.PARCEL)).allMatch(it -> isWithin(it, CityVocabulary.IN_DISTRICT));
    }

    private static boolean isWithin(CityEntity entity, String link) {
        CityEntity around = BY_ID.get(entity.links(link).getFirst());
        return around.location().orElseThrow().contains(entity.location().orElseThrow());
    }

    @Test
    void everyDistrictHasWhatAnOrderAgainstSmogNeeds() {
        assertThat(all(CityVocabulary.DISTRICT)).hasSize(5).allSatisfy(district -> {
            Map<String, Long> there = CITY.stream()
                    .filter(it -> it.links(CityVocabulary.IN_DISTRICT).contains(district.id()))
                    .collect(Collectors.groupingBy(CityEntity::type, Collectors.counting()));
            assertThat(there)
                    .containsEntry(CityVocabulary.POST, 7L)
                    .containsEntry(CityVocabulary.AIR_STATION, 4L)
                    .containsKeys(CityVocabulary.SCHOOL, CityVocabulary.COMPANY, CityVocabulary.LICENCE);
        });
    }

    @Test
    void entryHasTwoNeighboursOnItsRoad() {
        assertThat(all(CityVocabulary.DETECTOR)
                        .filter(it -> it.value(CityVocabulary.ENTRY).isPresent()))
                .hasSize(2)
                .allSatisfy(entry -> assertThat(entry.links(CityVocabulary.NEIGHBOURS))
                        .hasSize(2)
                        .allMatch(id -> BY_ID.get(id)
                                .links(CityVocabulary.OBSERVES)
                                .equals(entry.links(CityVocabulary.OBSERVES))));
    }

    @Test
    void metersOfDwellingsAndNoOthersArePersonal() {
        assertThat(all(CityVocabulary.METER)).anyMatch(CityEntity::isPersonal).allSatisfy(meter -> {
            CityEntity observed = BY_ID.get(meter.links(CityVocabulary.OBSERVES).getFirst());
            assertThat(meter.isPersonal())
                    .isEqualTo(observed.value(CityVocabulary.USE).orElse("").equals("dwelling"));
        });
    }
}
