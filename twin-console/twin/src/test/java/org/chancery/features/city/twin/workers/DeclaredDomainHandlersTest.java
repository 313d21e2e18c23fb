package org.chancery.features.city.twin.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.chancery.console.ManuallySetClock;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the steps that any declared domain can use, with the domain of street flooding. */
class DeclaredDomainHandlersTest {

    private static final Instant NOW = Instant.parse("2026-11-23T09:00:00Z");
    private static final String UNDERPASS = CityVocabulary.id("Underpass", "u");
    private static final Map<String, String> READ =
            Map.of("deviceType", "WaterGauge", "attribute", "waterDepth", "window", "PT10M");

    private final ManuallySetClock clock = new ManuallySetClock(NOW);
    private final List<String> commanded = new CopyOnWriteArrayList<>();
    private TwinFixture twin;
    private DeclaredDeviceHandler devices;

    @BeforeEach
    void start(@TempDir Path directory) {
        twin = TwinFixture.start(directory, clock);
        twin.useDomains(ShippedPacks.files("street-flooding"));
        twin.describe(List.of(CityEntity.of("Underpass", "u")));
        List<CityCaseService.CityCase> open = Stream.of("FLD-1", "FLD-2", "IOT-1")
                .map(number -> new CityCaseService.CityCase(
                        number,
                        number.substring(0, 3).toLowerCase(Locale.ROOT),
                        "",
                        UNDERPASS,
                        NOW,
                        List.of(),
                        Optional.empty()))
                .toList();
        CityCaseService cases = (CityCaseService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {CityCaseService.class}, (_, _, _) -> open);
        DeviceCommandService commands = (id, number, device, attribute, value, _) -> {
            commanded.add(device);
            boolean jammed = device.endsWith("jammed");
            return new DeviceCommand(
                    id,
                    number,
                    device,
                    attribute,
                    value,
                    jammed ? DeviceCommand.Stage.NOT_APPLIED : DeviceCommand.Stage.CONFIRMED,
                    NOW,
                    jammed ? "refused" : "");
        };
        devices = new DeclaredDeviceHandler(
                twin.readModel(),
                new CaseSubjectLocks(twin.journal(), twin.readModel(), cases),
                new DeviceCommandIssuer(twin.journal(), twin.readModel(), commands),
                clock);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    /** @param minutes one character for each of the last minutes: trusted, suspect, impossible or missing */
    @ParameterizedTest
    @CsvSource({
        "tttttttttt, true",
        "tt--tttttt, true",
        "tt---ttttt, false",
        "tttttt----, false",
        "-------ttt, false",
        "ttttsttttt, false",
        "ttttttttti, false",
        "----------, false"
    })
    void readingsAreReliableOnlyIfEveryGaugeWasTrustedThroughout(String minutes, boolean reliable) {
        report(install("WaterGauge", "sound"), "tttttttttt", 1);
        report(install("WaterGauge", "other"), minutes, 2);

        assertThat(devices.read(job("FLD-1", READ)))
                .containsEntry("reliable", reliable)
                .containsEntry("highest", minutes.contains("t") ? 2.0 : 1.0);
    }

    @Test
    void placeWithoutATrustedGaugeIsNotMeasured() {
        assertThat(devices.read(job("FLD-1", READ)))
                .containsEntry("measured", false)
                .containsEntry("reliable", false);

        CityEntity household = install("WaterGauge", "cellar").withProperty(CityVocabulary.PERSONAL, true);
        report(household, "tttttttttt", 7);
        twin.describe(List.of(household));
        assertThat(devices.read(job("FLD-1", READ)))
                .containsEntry("measured", false)
                .containsEntry("highest", 0.0);
    }

    @Test
    void barrierThatWasMarkedPersonalDoesNotCountAsClosed() {
        install("Barrier", "east");
        twin.describe(List.of(install("Barrier", "west").withProperty(CityVocabulary.PERSONAL, true)));

        assertThat(devices.command(close("FLD-1"))).containsEntry("applied", false);
    }

    @Test
    void commandIsAppliedOnlyIfThereAreBarriersAndAllConfirm() {
        assertThat(devices.command(close("FLD-1"))).containsEntry("applied", false);
        install("Barrier", "east");
        assertThat(devices.command(close("FLD-1"))).containsEntry("applied", true);
        CityEntity jammed = install("Barrier", "jammed");
        assertThat(devices.command(close("FLD-1")))
                .containsEntry("applied", false)
                .containsEntry("failedDevices", jammed.id());
    }

    @Test
    void onlyTheFirstCaseOfTheDeclaredServiceMayCommand() {
        install("Barrier", "east");
        install("Signal", "s");
        devices.read(job("FLD-1", READ));

        assertThatThrownBy(() -> devices.command(close("FLD-2"))).hasMessageContaining("another open case");
        assertThatThrownBy(() -> devices.command(close("IOT-1"))).hasMessageContaining("no domain lets iot");
        assertThatThrownBy(() -> devices.command(close("FLR-1"))).hasMessageContaining("only a case that the twin");
        assertThatThrownBy(() -> devices.command(command("FLD-1", "Barrier", "barrier", "half")))
                .hasMessageContaining("no domain lets fld");
        assertThatThrownBy(() -> devices.command(command("FLD-1", "Signal", "programme", "peak")))
                .hasMessageContaining("no domain lets fld");
        assertThat(commanded).isEmpty();
    }

    @Test
    void reportsAreCountedOnceAndForAWhileWithoutTheirCases() {
        PublicReportHandler reports = new PublicReportHandler(twin.journal(), twin.readModel(), _ -> false, clock);
        String counter = CityVocabulary.id("FloodReports", "u");
        Stream.of("FLR-1", "FLR-2", "FLR-2").forEach(number -> reports.count(report(number, "u")));

        assertThat(reports.count(report("FLR-3", "nowhere"))).containsEntry("located", false);
        assertThat(twin.readModel().now().ofType("FloodReports"))
                .map(CityEntity::id)
                .containsExactly(counter);
        assertThat(twin.readModel().now().reported(counter).get("floodReports").value())
                .isEqualTo(2.0);
        assertThat(twin.readModel().documents("reports").get(counter))
                .hasLineCount(2)
                .doesNotContain("FLR-");

        clock.set(NOW.plus(Duration.ofMinutes(31)));
        assertThat(reports.count(report("FLR-4", "u")))
                .containsAllEntriesOf(Map.of("located", true, "attended", false));
        assertThat(twin.readModel().now().reported(counter).get("floodReports").value())
                .isEqualTo(1.0);
    }

    private CityEntity install(String type, String name) {
        CityEntity device = CityEntity.of(type, name)
                .withProperty(CityVocabulary.PERIOD, 60)
                .withLinks(CityVocabulary.OBSERVES, List.of(UNDERPASS));
        twin.describe(List.of(device));
        return device;
    }

    private void report(CityEntity gauge, String minutes, double depth) {
        Map<Character, ReadingQuality> qualities =
                Map.of('t', ReadingQuality.TRUSTED, 's', ReadingQuality.STUCK, 'i', ReadingQuality.IMPOSSIBLE);
        for (int minute = 0; minute < minutes.length(); minute++) {
            ReadingQuality quality = qualities.get(minutes.charAt(minute));
            if (quality != null) {
                twin.append(new SensorReading(
                        gauge.id(),
                        "waterDepth",
                        NOW.minusSeconds(60L * (9 - minute)),
                        quality == ReadingQuality.TRUSTED ? depth : 99,
                        minute + 1,
                        quality));
            }
        }
    }

    private static TwinJobContext close(String number) {
        return command(number, "Barrier", "barrier", "closed");
    }

    private static TwinJobContext command(String number, String type, String attribute, String value) {
        return job(number, Map.of("deviceType", type, "attribute", attribute, "value", value, "patience", "PT1M"));
    }

    private static TwinJobContext job(String number, Map<String, String> properties) {
        return new TwinJobContext(
                new CityCaseService.Job("job-" + number, "", number, "step", Map.of("subject", UNDERPASS), properties));
    }

    private static TwinJobContext report(String number, String site) {
        return new TwinJobContext(new CityCaseService.Job(
                "job-" + number,
                "",
                number,
                "count",
                Map.of("site", site),
                Map.of("reportType", "FloodReports", "window", "PT30M", "workerInputs", "site")));
    }
}
