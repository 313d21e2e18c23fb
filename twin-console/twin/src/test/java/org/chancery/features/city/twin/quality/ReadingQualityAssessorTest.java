package org.chancery.features.city.twin.quality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ReadingQuality.DRIFTING;
import static org.chancery.features.city.twin.ReadingQuality.IMPOSSIBLE;
import static org.chancery.features.city.twin.ReadingQuality.NEIGHBOURS_DISAGREE;
import static org.chancery.features.city.twin.ReadingQuality.STUCK;
import static org.chancery.features.city.twin.ReadingQuality.TRUSTED;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.junit.jupiter.api.Test;

class ReadingQualityAssessorTest {

    private static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final ReadingQualityAssessor assessor = new ReadingQualityAssessor(Stream.of(
                    CityVocabulary.DETECTOR, CityVocabulary.AIR_STATION, CityVocabulary.METER, CityVocabulary.LAMP)
            .flatMap(type -> NAMES.stream().map(name -> withNeighbours(type, name)))
            .toList());

    @Test
    void firstSpoofedReadingIsSuspectAndItsNeighboursAreNot() {
        assertThat(traffic(0, 10, 12, 11)).containsOnly(TRUSTED);
        assertThat(traffic(1, 85, 11, 12)).containsExactly(NEIGHBOURS_DISAGREE, TRUSTED, TRUSTED);
        assertThat(traffic(2, 13, 12, 10)).containsOnly(TRUSTED);
    }

    @Test
    void jamThatOneNeighbourSeesTooIsTrustedAtOnce() {
        traffic(0, 10, 12, 11);
        assertThat(traffic(1, 85, 60, 35)).containsOnly(TRUSTED);
    }

    @Test
    void qualityRevealsNothingAboutAPersonalNeighbour() {
        CityEntity home = CityEntity.of(CityVocabulary.AIR_STATION, "home").withProperty(CityVocabulary.PERSONAL, true);
        CityEntity spy = CityEntity.of(CityVocabulary.AIR_STATION, "spy")
                .withRelationship(CityVocabulary.NEIGHBOURS, List.of(home.id()));

        List<SensorReading> assessed = new ReadingQualityAssessor(List.of(home, spy))
                .assess(List.of(
                        new SensorReading(home.id(), CityVocabulary.AQI, START, 300.0, 1, TRUSTED),
                        new SensorReading(spy.id(), CityVocabulary.AQI, START, 20.0, 1, TRUSTED)));

        assertThat(assessed).extracting(SensorReading::quality).containsOnly(TRUSTED);
    }

    @Test
    void suspicionOutlastsTheSilenceOfTheNeighbours() {
        traffic(0, 85, 11, 12);
        assertThat(traffic(60, 86)).containsExactly(NEIGHBOURS_DISAGREE);
    }

    @Test
    void detectorThatSaysTheSameForAQuarterOfAnHourIsStuckUntilItMoves() {
        assertThat(qualitySequence(17, minute -> traffic(minute, 14, 10 + minute % 3, 11 + minute % 2)))
                .containsExactly(TRUSTED, STUCK);
        assertThat(traffic(17, 12, 11, 10)).containsOnly(TRUSTED);
    }

    @Test
    void aStuckNeighbourDoesNotConfirmASpoofedReading() {
        assertThat(qualitySequence(17, minute -> traffic(minute, 80, 10 + minute % 3, 11 + minute % 2)))
                .endsWith(STUCK);
        assertThat(traffic(17, 80, 85, 12)).startsWith(STUCK, NEIGHBOURS_DISAGREE);
    }

    @Test
    void anEmptyRoadIsNotStuck() {
        assertThat(qualitySequence(
                        400,
                        minute -> reportTwoAttributes(
                                minute,
                                CityVocabulary.DETECTOR,
                                CityVocabulary.SPEED,
                                50.0,
                                CityVocabulary.OCCUPANCY,
                                0.0)))
                .containsExactly(TRUSTED);
    }

    @Test
    void lampThatIsOffOrDarkAmongOthersIsTrusted() {
        assertThat(qualitySequence(
                        900, minute -> report(minute, CityVocabulary.LAMP, CityVocabulary.POWER, 0, 0.15, 0.15)))
                .containsExactly(TRUSTED);
    }

    @Test
    void meterIsStuckAfterSixHoursWithoutChangeUnderLoad() {
        assertThat(qualitySequence(360, minute -> meter(minute, 100, 0.15))).containsExactly(TRUSTED);
        assertThat(meter(360, 100, 0.15)).containsOnly(STUCK);
    }

    @Test
    void steadyLoadAndNoLoadAreNotStuck() {
        assertThat(qualitySequence(800, minute -> minute < 400 ? meter(minute, minute, 60) : meter(minute, 400, 0)))
                .containsExactly(TRUSTED);
    }

    @Test
    void stationThatCreepsAwayFromItsNeighboursDriftsBeforeTheyDisagree() {
        assertThat(qualitySequence(
                        2_000,
                        minute -> report(
                                minute,
                                CityVocabulary.AIR_STATION,
                                CityVocabulary.AQI,
                                60 + minute / 20.0,
                                58 + minute % 3,
                                61 - minute % 2)))
                .containsExactly(TRUSTED, DRIFTING);
    }

    @Test
    void localPeakIsTrustedAsSoonAsItReachesANeighbour() {
        assertThat(qualitySequence(
                        600,
                        minute -> report(
                                minute,
                                CityVocabulary.AIR_STATION,
                                CityVocabulary.PM25,
                                200 + minute % 3,
                                130 + minute % 2,
                                120 + minute % 5)))
                .endsWith(DRIFTING);
        assertThat(report(600, CityVocabulary.AIR_STATION, CityVocabulary.PM25, 205, 190, 150))
                .startsWith(TRUSTED);
    }

    @Test
    void smogThatNeighboursShareIsTrustedUpToTheEndOfTheScale() {
        assertThat(qualitySequence(1_200, minute -> {
                    double smog = 60 + minute;
                    return report(
                            minute,
                            CityVocabulary.AIR_STATION,
                            CityVocabulary.AQI,
                            Math.min(500, smog),
                            Math.min(500, smog * 0.9),
                            60 + minute % 5);
                }))
                .containsExactly(TRUSTED);
    }

    @Test
    void impossibleValuesAreRejectedWithoutAffectingNeighbours() {
        assertThat(traffic(0, 140, -1, 11)).containsExactly(IMPOSSIBLE, IMPOSSIBLE, TRUSTED);
        assertThat(reportTwoAttributes(
                        1, CityVocabulary.LAMP, CityVocabulary.SWITCH, "dim", CityVocabulary.POWER, "much"))
                .containsOnly(IMPOSSIBLE);
    }

    @Test
    void countThatGoesBackIsRejectedOnce() {
        meter(0, 100, 1);
        assertThat(meter(1, 3, 1)).containsExactly(IMPOSSIBLE, TRUSTED);
        assertThat(meter(2, 4, 1)).containsOnly(TRUSTED);
    }

    /** Returns the qualities of each minute's first reading, without consecutive duplicates. */
    private static List<ReadingQuality> qualitySequence(int minutes, IntFunction<List<ReadingQuality>> each) {
        List<ReadingQuality> sequence = new ArrayList<>();
        for (int minute = 0; minute < minutes; minute++) {
            ReadingQuality quality = each.apply(minute).getFirst();
            if (sequence.isEmpty() || sequence.getLast() != quality) {
                sequence.add(quality);
            }
        }
        return sequence;
    }

    private List<ReadingQuality> traffic(int minute, double... values) {
        return report(minute, CityVocabulary.DETECTOR, CityVocabulary.OCCUPANCY, values);
    }

    private List<ReadingQuality> meter(int minute, double energy, double power) {
        return reportTwoAttributes(
                minute, CityVocabulary.METER, CityVocabulary.ENERGY, energy, CityVocabulary.POWER, power);
    }

    private List<ReadingQuality> report(int minute, String type, String attribute, double... values) {
        List<SensorReading> readings = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            readings.add(reading(minute, CityVocabulary.id(type, NAMES.get(i)), attribute, values[i]));
        }
        return qualities(readings);
    }

    private List<ReadingQuality> reportTwoAttributes(
            int minute, String type, String one, Object first, String other, Object second) {
        String device = CityVocabulary.id(type, "a");
        return qualities(List.of(reading(minute, device, one, first), reading(minute, device, other, second)));
    }

    private List<ReadingQuality> qualities(List<SensorReading> readings) {
        return assessor.assess(readings).stream().map(SensorReading::quality).toList();
    }

    private static SensorReading reading(int minute, String device, String attribute, Object value) {
        return new SensorReading(device, attribute, START.plusSeconds(60L * minute), value, minute + 1, TRUSTED);
    }

    private static CityEntity withNeighbours(String type, String name) {
        return CityEntity.of(type, name)
                .withRelationship(
                        CityVocabulary.NEIGHBOURS,
                        NAMES.stream()
                                .filter(other -> !other.equals(name))
                                .map(other -> CityVocabulary.id(type, other))
                                .toList());
    }
}
