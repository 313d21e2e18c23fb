package org.chancery.twin.simulation;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.twin.Entity;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Mischief;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink.Report;
import org.junit.jupiter.api.Test;

/** Tests the simulation without SUMO: recorded traffic and everything that does not depend on it. */
class LifeTest {

    private static final String ENTRY = Terms.id(Terms.DETECTOR, "A3B3");
    private static final String LAMP = Terms.id(Terms.LAMP, "10001");
    private static final String LAMPS_METER = Terms.id(Terms.METER, "L10001");
    private static final String SOUTH = Terms.id(Terms.AIR_STATION, "south-1");
    private static final String NORTH = Terms.id(Terms.AIR_STATION, "north-1");

    private final Visit visit = Visit.recorded();

    @Test
    void everyDeviceReportsOnceInItsPeriodAndTheRecordingShowsAJamThatIsBelieved() {
        visit.seconds(1);
        Map<String, Long> reports =
                visit.seconds(600).stream().collect(Collectors.groupingBy(Report::device, Collectors.counting()));

        assertThat(visit.town.source()).isEqualTo(Forecasts.Source.RECORDING);
        assertThat(reports)
                .isEqualTo(visit.town.town().stream()
                        .filter(Town::isDevice)
                        .collect(Collectors.toMap(Entity::id, it -> 600L / Town.period(it))));
        assertThat(visit.number(ENTRY, Terms.OCCUPANCY)).isGreaterThan(35);
        assertThat(visit.doubted).isEmpty();
    }

    @Test
    void aRecordingDoesNotPretendToObeyOrToForecast() {
        String signal = Terms.id(Terms.SIGNAL, "D3");
        visit.seconds(1);

        assertThat(visit.town.order(signal, Terms.PROGRAMME, "peak")).contains("recording");
        assertThat(visit.town.compare(ofMinutes(10))).isEmpty();
        visit.seconds(1);
        assertThat(visit.last(signal).values()).containsEntry(Terms.PROGRAMME, "normal");
    }

    @Test
    void aLampBurnsAtNightOrWhenToldToUnlessItHasFailedAndItsMeterCountsThat() throws Exception {
        visit.seconds(1);
        assertThat(visit.number(LAMP, Terms.POWER)).isZero();
        visit.town.order(LAMP, Terms.SWITCH, "on");
        double before = visit.number(LAMPS_METER, Terms.ENERGY);
        visit.after(ofHours(1));
        assertThat(visit.number(LAMPS_METER, Terms.ENERGY) - before).isCloseTo(0.12, within(0.01));

        visit.town.order(LAMP, Terms.SWITCH, "auto");
        try (AutoCloseable broken = visit.town.suffer(new Mischief.LampFailed(LAMP))) {
            visit.after(ofHours(13));
            assertThat(visit.number(LAMP, Terms.POWER)).isZero();
        }
        visit.after(ofMinutes(1));
        assertThat(visit.number(LAMP, Terms.POWER)).isPositive();
    }

    @Test
    void smogComesByItselfAndGoesAgainAndIsBelievedThroughout() {
        visit.seconds(1);
        assertThat(visit.number(SOUTH, Terms.AQI)).isLessThan(100);
        double worst = 0;
        for (int hour = 0; hour < 5 * 24; hour++) {
            visit.after(ofHours(1));
            worst = Math.max(worst, visit.number(SOUTH, Terms.AQI));
        }
        assertThat(worst).isGreaterThan(300);
        assertThat(visit.number(SOUTH, Terms.AQI)).isLessThan(100);
        assertThat(visit.doubted).noneMatch(it -> !it.device().contains(Terms.DETECTOR));
    }

    @Test
    void aRegimeClearsTheAirOfItsOwnDistrictOverHours() {
        visit.town.suffer(new Mischief.Smog(300));
        visit.seconds(1);
        visit.town.town().stream()
                .filter(it -> it.type().equals(Terms.POST) && District.of(it) == District.SOUTH)
                .forEach(post -> visit.town.order(post.id(), Terms.REGIME, "red"));

        visit.after(ofMinutes(1));
        assertThat(visit.number(SOUTH, Terms.AQI)).isCloseTo(300, within(15.0));
        visit.after(ofHours(6));
        assertThat(visit.number(SOUTH, Terms.AQI)).isCloseTo(230, within(15.0));
        assertThat(visit.number(NORTH, Terms.AQI)).isCloseTo(300, within(15.0));
    }

    @Test
    void aSpoofedAndAStuckSensorAreDoubtedForDifferentReasons() {
        visit.town.suffer(new Mischief.Spoofed(SOUTH, Map.of(Terms.AQI, 350.0)));
        visit.town.suffer(new Mischief.Stuck(Terms.id(Terms.DETECTOR, "C3D3")));
        visit.seconds(1000);

        assertThat(visit.doubted.stream().collect(Collectors.toMap(Reading::device, Reading::quality, (a, b) -> b)))
                .isEqualTo(Map.of(SOUTH, Quality.NEIGHBOURS_DISAGREE, Terms.id(Terms.DETECTOR, "C3D3"), Quality.STUCK));
    }

    @Test
    void aClockCanBeShiftedAndADeviceSilenced() {
        visit.town.suffer(new Mischief.ClockShifted(ENTRY, Duration.ofMinutes(-20)));
        visit.town.suffer(new Mischief.Silent(LAMP));
        List<Report> reports = visit.seconds(1);

        assertThat(visit.last(ENTRY).at()).isEqualTo(visit.clock.instant().minusSeconds(1200));
        assertThat(reports).hasSize(299).noneMatch(it -> it.device().equals(LAMP));
    }
}
