package org.chancery.twin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.twin.Event;
import org.chancery.twin.Intake;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.chancery.twin.Uplink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PresenceTest {

    private static final String ENTRY = Terms.id(Terms.DETECTOR, "A3B3");
    private static final String LAMP = Terms.id(Terms.LAMP, "10001");
    private static final String METER = Terms.id(Terms.METER, "100001");

    private final SetClock clock = new SetClock(Visit.MORNING);
    private final Wire wire = new Wire();

    @TempDir
    Path folder;

    private TrialTwin twin;

    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder, clock);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private Presence town(int sensors) {
        Simulation simulation = new Simulation(new Setup(1, sensors, true, false), twin.config(), Optional.empty());
        return Presence.start(simulation, twin.journal(), twin.mirror(), wire);
    }

    private Object reported(String device, String attribute) {
        return twin.mirror().now().reported(device).get(attribute).value();
    }

    @Test
    void aTownIsDescribedOnceAndAgainOnlyInWhatDiffers() {
        try (Presence first = town(310)) {
            first.step();
        }
        List<Event> said = new CopyOnWriteArrayList<>();
        twin.journal().follow(said::addAll);

        try (Presence same = town(310)) {
            same.step();
        }
        assertThat(said).anyMatch(Reading.class::isInstance).noneMatch(Event.Described.class::isInstance);

        try (Presence smaller = town(300)) {
            smaller.step();
        }
        assertThat(said).filteredOn(Event.Removed.class::isInstance).hasSize(10);
        assertThat(said).filteredOn(Event.Described.class::isInstance).hasSizeLessThan(100);
        assertThat(twin.mirror().now().entities()).filteredOn(Town::isDevice).hasSize(300);
    }

    @Test
    void withoutAQuorumItStandsStillAndThenGoesOnWithItsJam() {
        try (Presence town = town(300)) {
            for (int i = 0; i < 600; i++) {
                town.step();
            }
            twin.loseQuorum();
            clock.set(clock.instant().plusSeconds(60));
            assertThat(town.step()).isEmpty();

            twin.lead();
            town.step();
            assertThat((Double) reported(ENTRY, Terms.OCCUPANCY)).isGreaterThan(35);
        }
    }

    @Test
    void whereAnotherHasTakenItUpItEndsAndItsDevicesKeepTheirSettingsAndCounts() {
        try (Presence first = town(300);
                Presence second = town(300)) {
            first.step();
            assertThat(wire.actuator.apply(LAMP, Terms.SWITCH, "on")).isEmpty();
            clock.set(clock.instant().plusSeconds(3600));
            first.step();
            double count = (Double) reported(METER, Terms.ENERGY);

            clock.set(clock.instant().plusSeconds(60));
            assertThat(second.step()).hasSize(300);
            assertThat(reported(LAMP, Terms.SWITCH)).isEqualTo("on");
            assertThat((Double) reported(METER, Terms.ENERGY)).isGreaterThan(count);

            twin.loseQuorum();
            first.step();
            assertThat(wire.connected).isFalse();
        }
    }

    /** Writes directly to the journal; the broker is tested separately. */
    private final class Wire implements Intake, Uplink {

        Actuator actuator;
        boolean connected;

        @Override
        public Standing standing() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Uplink gateway(Actor administrator, String name, List<String> devices, Clock own) {
            connected = true;
            return this;
        }

        @Override
        public void report(List<Report> reports) {
            List<Reading> readings = new ArrayList<>();
            reports.forEach(it -> it.values()
                    .forEach((name, value) ->
                            readings.add(new Reading(it.device(), name, it.at(), value, 0, Quality.TRUSTED))));
            twin.journal().append(readings);
        }

        @Override
        public void replay(List<String> devices) {}

        @Override
        public void onOrder(Actuator given) {
            actuator = given;
        }

        @Override
        public void close() {
            connected = false;
        }
    }
}
