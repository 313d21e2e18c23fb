package org.chancery.demo.town;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.SensorReading;
import org.junit.jupiter.api.Test;

/** Tests the simulation without SUMO: recorded traffic and everything that does not depend on it. */
class DeviceSimulatorTest {

    private static final String ENTRY = CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3");
    private static final String LAMP = CityVocabulary.id(CityVocabulary.LAMP, "10001");
    private static final String LAMPS_METER = CityVocabulary.id(CityVocabulary.METER, "L10001");
    private static final String SOUTH = CityVocabulary.id(CityVocabulary.AIR_STATION, "south-1");
    private static final String NORTH = CityVocabulary.id(CityVocabulary.AIR_STATION, "north-1");

    private final CitySimulationFixture fixture = CitySimulationFixture.recorded();

    @Test
    void everyDeviceReportsOnceInItsPeriodAndTheRecordingShowsAJamThatIsTrusted() {
        fixture.runSeconds(1);
        Map<String, Long> reports =
                fixture.runSeconds(600).stream().collect(Collectors.groupingBy(Report::device, Collectors.counting()));

        assertThat(fixture.simulation.source()).isEqualTo(ReadingSource.RECORDING);
        assertThat(reports)
                .isEqualTo(fixture.simulation.entities().stream()
                        .filter(CityGenerator::isDevice)
                        .collect(Collectors.toMap(CityEntity::id, it -> 600L / CityGenerator.period(it))));
        assertThat(fixture.lastValue(ENTRY, CityVocabulary.OCCUPANCY)).isGreaterThan(35);
        assertThat(fixture.untrusted).isEmpty();
    }

    @Test
    void recordingDoesNotPretendToObeyOrToForecast() {
        String signal = CityVocabulary.id(CityVocabulary.SIGNAL, "D3");
        fixture.runSeconds(1);

        assertThat(fixture.simulation.applyCommand(signal, CityVocabulary.PROGRAMME, "peak"))
                .contains("recording");
        assertThat(fixture.simulation.trafficModel()).isEmpty();
        fixture.runSeconds(1);
        assertThat(fixture.lastReport(signal).values()).containsEntry(CityVocabulary.PROGRAMME, "normal");
    }

    @Test
    void workingLampIsOnAtNightOrOnCommandAndIsMetered() throws Exception {
        fixture.runSeconds(1);
        assertThat(fixture.lastValue(LAMP, CityVocabulary.POWER)).isZero();
        fixture.simulation.applyCommand(LAMP, CityVocabulary.SWITCH, "on");
        double before = fixture.lastValue(LAMPS_METER, CityVocabulary.ENERGY);
        fixture.stepAfter(ofHours(1));
        assertThat(fixture.lastValue(LAMPS_METER, CityVocabulary.ENERGY) - before)
                .isCloseTo(0.12, within(0.01));

        fixture.simulation.applyCommand(LAMP, CityVocabulary.SWITCH, "auto");
        try (AutoCloseable broken = fixture.simulation.inject(new FaultInjection.LampFailed(LAMP))) {
            fixture.stepAfter(ofHours(13));
            assertThat(fixture.lastValue(LAMP, CityVocabulary.POWER)).isZero();
        }
        fixture.stepAfter(ofMinutes(1));
        assertThat(fixture.lastValue(LAMP, CityVocabulary.POWER)).isPositive();
    }

    @Test
    void smogComesByItselfAndGoesAgainAndIsTrustedThroughout() {
        fixture.runSeconds(1);
        assertThat(fixture.lastValue(SOUTH, CityVocabulary.AQI)).isLessThan(100);
        double worst = 0;
        for (int hour = 0; hour < 5 * 24; hour++) {
            fixture.stepAfter(ofHours(1));
            worst = Math.max(worst, fixture.lastValue(SOUTH, CityVocabulary.AQI));
        }
        assertThat(worst).isGreaterThan(300);
        assertThat(fixture.lastValue(SOUTH, CityVocabulary.AQI)).isLessThan(100);
        assertThat(fixture.untrusted).noneMatch(it -> !it.device().contains(CityVocabulary.DETECTOR));
    }

    @Test
    void regimeClearsTheAirOfItsOwnDistrictOverHours() {
        fixture.simulation.inject(new FaultInjection.Smog(300));
        fixture.runSeconds(1);
        fixture.simulation.entities().stream()
                .filter(it -> it.type().equals(CityVocabulary.POST) && CityDistrict.of(it) == CityDistrict.SOUTH)
                .forEach(post -> fixture.simulation.applyCommand(post.id(), CityVocabulary.REGIME, "red"));

        fixture.stepAfter(ofMinutes(1));
        assertThat(fixture.lastValue(SOUTH, CityVocabulary.AQI)).isCloseTo(300, within(15.0));
        fixture.stepAfter(ofHours(6));
        assertThat(fixture.lastValue(SOUTH, CityVocabulary.AQI)).isCloseTo(230, within(15.0));
        assertThat(fixture.lastValue(NORTH, CityVocabulary.AQI)).isCloseTo(300, within(15.0));
    }

    @Test
    void spoofedAndAStuckSensorAreDoubtedForDifferentReasons() {
        fixture.simulation.inject(new FaultInjection.Spoofed(SOUTH, Map.of(CityVocabulary.AQI, 350.0)));
        fixture.simulation.inject(new FaultInjection.Stuck(CityVocabulary.id(CityVocabulary.DETECTOR, "C3D3")));
        fixture.runSeconds(1000);

        assertThat(fixture.untrusted.stream()
                        .collect(Collectors.toMap(SensorReading::device, SensorReading::quality, (a, b) -> b)))
                .isEqualTo(Map.of(
                        SOUTH,
                        ReadingQuality.NEIGHBOURS_DISAGREE,
                        CityVocabulary.id(CityVocabulary.DETECTOR, "C3D3"),
                        ReadingQuality.STUCK));
    }

    @Test
    void clockCanBeShiftedAndADeviceSilenced() {
        fixture.simulation.inject(new FaultInjection.ClockShifted(ENTRY, Duration.ofMinutes(-20)));
        fixture.simulation.inject(new FaultInjection.Silent(LAMP));
        List<Report> reports = fixture.runSeconds(1);

        assertThat(fixture.lastReport(ENTRY).at())
                .isEqualTo(fixture.clock.instant().minusSeconds(1200));
        assertThat(reports).hasSize(299).noneMatch(it -> it.device().equals(LAMP));
    }
}
