package org.chancery.twin.quality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.twin.Quality.DRIFTING;
import static org.chancery.twin.Quality.IMPOSSIBLE;
import static org.chancery.twin.Quality.NEIGHBOURS_DISAGREE;
import static org.chancery.twin.Quality.STUCK;
import static org.chancery.twin.Quality.TRUSTED;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.Test;

class AssessorTest {

    private static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final Assessor assessor = new Assessor(Stream.of(Terms.DETECTOR, Terms.AIR_STATION, Terms.METER, Terms.LAMP)
            .flatMap(type -> NAMES.stream().map(name -> amongOthers(type, name)))
            .toList());

    @Test
    void theFirstSpoofedReadingIsSuspectAndItsNeighboursAreNot() {
        assertThat(traffic(0, 10, 12, 11)).containsOnly(TRUSTED);
        assertThat(traffic(1, 85, 11, 12)).containsExactly(NEIGHBOURS_DISAGREE, TRUSTED, TRUSTED);
        assertThat(traffic(2, 13, 12, 10)).containsOnly(TRUSTED);
    }

    @Test
    void aJamThatOneNeighbourSeesTooIsBelievedAtOnce() {
        traffic(0, 10, 12, 11);
        assertThat(traffic(1, 85, 60, 35)).containsOnly(TRUSTED);
    }

    @Test
    void aQualityTellsNothingOfAPersonalNeighbour() {
        Entity home = Entity.of(Terms.AIR_STATION, "home").having(Terms.PERSONAL, true);
        Entity spy = Entity.of(Terms.AIR_STATION, "spy").linking(Terms.NEIGHBOURS, List.of(home.id()));

        List<Reading> assessed = new Assessor(List.of(home, spy))
                .assess(List.of(
                        new Reading(home.id(), Terms.AQI, START, 300.0, 1, TRUSTED),
                        new Reading(spy.id(), Terms.AQI, START, 20.0, 1, TRUSTED)));

        assertThat(assessed).extracting(Reading::quality).containsOnly(TRUSTED);
    }

    @Test
    void aSuspicionOutlastsTheSilenceOfTheNeighbours() {
        traffic(0, 85, 11, 12);
        assertThat(traffic(60, 86)).containsExactly(NEIGHBOURS_DISAGREE);
    }

    @Test
    void aDetectorThatSaysTheSameForAQuarterOfAnHourIsStuckUntilItMoves() {
        assertThat(course(17, minute -> traffic(minute, 14, 10 + minute % 3, 11 + minute % 2)))
                .containsExactly(TRUSTED, STUCK);
        assertThat(traffic(17, 12, 11, 10)).containsOnly(TRUSTED);
    }

    @Test
    void aStuckNeighbourDoesNotConfirmASpoofedReading() {
        assertThat(course(17, minute -> traffic(minute, 80, 10 + minute % 3, 11 + minute % 2)))
                .endsWith(STUCK);
        assertThat(traffic(17, 80, 85, 12)).startsWith(STUCK, NEIGHBOURS_DISAGREE);
    }

    @Test
    void anEmptyRoadIsNotStuck() {
        assertThat(course(400, minute -> together(minute, Terms.DETECTOR, Terms.SPEED, 50.0, Terms.OCCUPANCY, 0.0)))
                .containsExactly(TRUSTED);
    }

    @Test
    void aLampThatIsOffOrDarkAmongOthersTellsTheTruth() {
        assertThat(course(900, minute -> report(minute, Terms.LAMP, Terms.POWER, 0, 0.15, 0.15)))
                .containsExactly(TRUSTED);
    }

    @Test
    void aMeterIsStuckWhenItsCountStandsForSixHoursUnderLoad() {
        assertThat(course(360, minute -> meter(minute, 100, 0.15))).containsExactly(TRUSTED);
        assertThat(meter(360, 100, 0.15)).containsOnly(STUCK);
    }

    @Test
    void aSteadyLoadAndNoLoadAreNotStuck() {
        assertThat(course(800, minute -> minute < 400 ? meter(minute, minute, 60) : meter(minute, 400, 0)))
                .containsExactly(TRUSTED);
    }

    @Test
    void aStationThatCreepsAwayFromItsNeighboursDriftsBeforeTheyDisagree() {
        assertThat(course(
                        2_000,
                        minute -> report(
                                minute,
                                Terms.AIR_STATION,
                                Terms.AQI,
                                60 + minute / 20.0,
                                58 + minute % 3,
                                61 - minute % 2)))
                .containsExactly(TRUSTED, DRIFTING);
    }

    @Test
    void smogThatNeighboursShareIsBelievedUpToTheEndOfTheScale() {
        assertThat(course(1_200, minute -> {
                    double smog = 60 + minute;
                    return report(
                            minute,
                            Terms.AIR_STATION,
                            Terms.AQI,
                            Math.min(500, smog),
                            Math.min(500, smog * 0.9),
                            60 + minute % 5);
                }))
                .containsExactly(TRUSTED);
    }

    @Test
    void impossibleValuesAreRejectedAndAccuseNobody() {
        assertThat(traffic(0, 140, -1, 11)).containsExactly(IMPOSSIBLE, IMPOSSIBLE, TRUSTED);
        assertThat(together(1, Terms.LAMP, Terms.SWITCH, "dim", Terms.POWER, "much"))
                .containsOnly(IMPOSSIBLE);
    }

    @Test
    void aCountThatGoesBackIsRejectedOnce() {
        meter(0, 100, 1);
        assertThat(meter(1, 3, 1)).containsExactly(IMPOSSIBLE, TRUSTED);
        assertThat(meter(2, 4, 1)).containsOnly(TRUSTED);
    }

    /** Returns the qualities of each minute's first reading, without consecutive duplicates. */
    private static List<Quality> course(int minutes, IntFunction<List<Quality>> each) {
        List<Quality> course = new ArrayList<>();
        for (int minute = 0; minute < minutes; minute++) {
            Quality quality = each.apply(minute).getFirst();
            if (course.isEmpty() || course.getLast() != quality) {
                course.add(quality);
            }
        }
        return course;
    }

    private List<Quality> traffic(int minute, double... values) {
        return report(minute, Terms.DETECTOR, Terms.OCCUPANCY, values);
    }

    private List<Quality> meter(int minute, double energy, double power) {
        return together(minute, Terms.METER, Terms.ENERGY, energy, Terms.POWER, power);
    }

    private List<Quality> report(int minute, String type, String attribute, double... values) {
        List<Reading> readings = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            readings.add(reading(minute, Terms.id(type, NAMES.get(i)), attribute, values[i]));
        }
        return qualities(readings);
    }

    private List<Quality> together(int minute, String type, String one, Object first, String other, Object second) {
        String device = Terms.id(type, "a");
        return qualities(List.of(reading(minute, device, one, first), reading(minute, device, other, second)));
    }

    private List<Quality> qualities(List<Reading> readings) {
        return assessor.assess(readings).stream().map(Reading::quality).toList();
    }

    private static Reading reading(int minute, String device, String attribute, Object value) {
        return new Reading(device, attribute, START.plusSeconds(60L * minute), value, minute + 1, TRUSTED);
    }

    private static Entity amongOthers(String type, String name) {
        return Entity.of(type, name)
                .linking(
                        Terms.NEIGHBOURS,
                        NAMES.stream()
                                .filter(other -> !other.equals(name))
                                .map(other -> Terms.id(type, other))
                                .toList());
    }
}
