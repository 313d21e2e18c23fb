package org.chancery.demo.town;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulationRunnerTest {

    private static final String ENTRY = CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3");
    private static final String LAMP = CityVocabulary.id(CityVocabulary.LAMP, "10001");
    private static final String METER = CityVocabulary.id(CityVocabulary.METER, "100001");

    private final ManuallySetClock clock = new ManuallySetClock(CitySimulationFixture.MORNING);
    private final DirectUplink uplink = new DirectUplink();

    @TempDir
    Path directory;

    private TwinFixture twin;

    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory, clock);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private SimulationRunner startRunner(int sensors) {
        CitySimulation simulation =
                new CitySimulation(new SimulationSetup(1, sensors, true, false), twin.config(), Optional.empty());
        return SimulationRunner.start(simulation, twin.journal(), twin.readModel(), uplink);
    }

    private Object reported(String device, String attribute) {
        return twin.readModel().now().reported(device).get(attribute).value();
    }

    @Test
    void townIsDescribedOnceAndAgainOnlyInWhatDiffers() {
        try (SimulationRunner first = startRunner(310)) {
            first.step();
        }
        List<TwinEvent> events = new CopyOnWriteArrayList<>();
        twin.journal().subscribe(events::addAll);

        try (SimulationRunner same = startRunner(310)) {
            same.step();
        }
        assertThat(events)
                .anyMatch(SensorReading.class::isInstance)
                .noneMatch(TwinEvent.EntityUpserted.class::isInstance);

        try (SimulationRunner smaller = startRunner(300)) {
            smaller.step();
        }
        assertThat(events).filteredOn(TwinEvent.EntityRemoved.class::isInstance).hasSize(10);
        assertThat(events)
                .filteredOn(TwinEvent.EntityUpserted.class::isInstance)
                .hasSizeLessThan(100);
        assertThat(twin.readModel().now().entities())
                .filteredOn(CityGenerator::isDevice)
                .hasSize(300);
    }

    @Test
    void pausesWithoutAQuorumAndResumesItsJam() {
        try (SimulationRunner runner = startRunner(300)) {
            for (int i = 0; i < 600; i++) {
                runner.step();
            }
            twin.loseQuorum();
            clock.set(clock.instant().plusSeconds(60));
            assertThat(runner.step()).isEmpty();

            twin.becomeLeader();
            runner.step();
            assertThat((Double) reported(ENTRY, CityVocabulary.OCCUPANCY)).isGreaterThan(35);
        }
    }

    @Test
    void whereAnotherHasTakenItUpItEndsAndItsDevicesKeepTheirSettingsAndCounts() {
        try (SimulationRunner first = startRunner(300);
                SimulationRunner second = startRunner(300)) {
            first.step();
            assertThat(uplink.actuator.apply(LAMP, CityVocabulary.SWITCH, "on")).isEmpty();
            clock.set(clock.instant().plusSeconds(3600));
            first.step();
            double count = (Double) reported(METER, CityVocabulary.ENERGY);

            clock.set(clock.instant().plusSeconds(60));
            assertThat(second.step()).hasSize(300);
            assertThat(reported(LAMP, CityVocabulary.SWITCH)).isEqualTo("on");
            assertThat((Double) reported(METER, CityVocabulary.ENERGY)).isGreaterThan(count);

            twin.loseQuorum();
            first.step();
            assertThat(uplink.connected).isFalse();
        }
    }

    /** Writes directly to the journal; the broker is tested separately. */
    private final class DirectUplink implements IngestService, DeviceUplink {

        Actuator actuator;
        boolean connected;

        @Override
        public Status status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public DeviceUplink connectGateway(Actor administrator, String name, List<String> devices, Clock own) {
            connected = true;
            return this;
        }

        @Override
        public void report(List<Report> reports) {
            List<SensorReading> readings = new ArrayList<>();
            reports.forEach(it -> it.values()
                    .forEach((name, value) -> readings.add(
                            new SensorReading(it.device(), name, it.at(), value, 0, ReadingQuality.TRUSTED))));
            twin.journal().append(readings);
        }

        @Override
        public void replay(List<String> devices) {}

        @Override
        public void onCommand(Actuator given) {
            actuator = given;
        }

        @Override
        public void close() {
            connected = false;
        }
    }
}
