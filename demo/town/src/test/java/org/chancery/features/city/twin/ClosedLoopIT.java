package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.city.twin.ClosedLoopCityFixture.AUDITOR;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.console.ManuallySetClock;
import org.chancery.demo.town.FaultInjection;
import org.chancery.demo.town.SimulatedCity;
import org.chancery.demo.town.SimulationSetup;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the loop from a SUMO detector to a plan that shortens trips, with the bundled tables and
 * models. {@code ./chancery bench city} does the same with more seeds, on three voters.
 */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class ClosedLoopIT {

    private static final SimulationSetup CONGESTED = new SimulationSetup(1, 300, true, false);
    private static final SimulationSetup CALM = new SimulationSetup(1, 300, false, false);
    private static final Duration HOUR = Duration.ofHours(1);

    private static final Actor OPERATOR = new Actor("p-song", "city", Set.of(Actor.Role.CLERK), Set.of("city"));

    @TempDir
    private Path directory;

    @Test
    void jamOpensACaseWhosePlanFromCountsRelievesItAndExpires() throws IOException {
        TripStatistics without = baselineTrips();
        try (ClosedLoopCityFixture city = new ClosedLoopCityFixture(CONGESTED, directory.resolve("watched"))) {
            Alert jam = runUntilJamCase(city);
            String number = jam.caseNumber().orElseThrow();
            assertThat(AlertEvidence.find(city.readModel(), jam.evidence())
                            .orElseThrow()
                            .readings())
                    .extracting(AlertEvidence.Series::device)
                    .isNotEmpty()
                    .isSubsetOf(entryDetectors());
            assertThat(city.cases("ctt").getFirst().tokens())
                    .as("with too few counts")
                    .containsExactly("noPlan");

            approveNextPlan(city, number);
            assertThat(city.cases("ctt").getFirst().tokens()).containsExactly("inForce");
            assertThat(programmes(city))
                    .allMatch(value -> PlanCommand.parse((String) value).isPresent());

            city.runUntil(HOUR);
            assertThat(city.simulation.finish().changeFrom(without)).isLessThan(-5);

            city.runUntil(Duration.ofMinutes(85));
            assertThat(city.cases("ctt")).extracting(CityCase::number).doesNotContain(number);
            assertThat(programmes(city)).containsOnly("normal");
            assertThat(city.commands())
                    .extracting(DeviceCommand::caseNumber, DeviceCommand::stage)
                    .containsOnly(tuple(number, DeviceCommand.Stage.CONFIRMED));
            assertThat(completedElements(city, number))
                    .containsSubsequence("forecast", "approve", "order", "takeBack", "measure");
            assertThat(ClosedLoopCityFixture.conformanceFindings(city.engine)).isEmpty();
        }
    }

    @Test
    void spoofAReplayAShiftedClockAndAStuckValueHaveFourReasonsAndNothingIsOrdered() {
        List<String> stations = ids(it -> it.type().equals(CityVocabulary.AIR_STATION));
        String spoofed = entryDetectors().getFirst();
        String replayed = stations.getLast();
        String shifted = stations.getFirst();
        String stuck = entryDetectors().getLast();
        try (ClosedLoopCityFixture city = new ClosedLoopCityFixture(CALM, directory)) {
            city.runUntil(Duration.ofMinutes(3));
            city.simulation.inject(new FaultInjection.Spoofed(spoofed, Map.of(CityVocabulary.OCCUPANCY, 80.0)));
            city.simulation.inject(new FaultInjection.Replayed(replayed));
            city.simulation.inject(new FaultInjection.ClockShifted(shifted, Duration.ofHours(-2)));
            city.simulation.inject(new FaultInjection.Stuck(stuck));
            city.runUntil(Duration.ofMinutes(22));

            // The stuck value is detected last; by then the rule engine has seen 15 minutes of the spoofed jam.
            TwinAwait.untilSlow(
                    "each is to be inspected", () -> city.cases("iot").size() >= 4);
            assertThat(city.alerts())
                    .extracting(Alert::rule, Alert::subject)
                    .containsExactlyInAnyOrder(
                            tuple("spoofed", spoofed),
                            tuple("replayed", replayed),
                            tuple("clock-shifted", shifted),
                            tuple("stuck", stuck));
            assertThat(city.cityCases().cases(AUDITOR, Optional.empty()))
                    .extracting(CityCase::service)
                    .containsOnly("iot");
            assertThat(city.stages).isEmpty();
            assertThat(ClosedLoopCityFixture.conformanceFindings(city.engine)).isEmpty();
        }
    }

    @Test
    void signalThatRejectsIsNotAppliedAndTheCaseTakesAllBack() {
        String signal = signals().getFirst();
        try (ClosedLoopCityFixture city = new ClosedLoopCityFixture(CONGESTED, directory, CannedForecaster::new)) {
            city.simulation.inject(new FaultInjection.Rejecting(signal));
            String number = runUntilJamCase(city).caseNumber().orElseThrow();
            approveNextPlan(city, number);

            assertThat(city.commands())
                    .filteredOn(command -> command.stage() != DeviceCommand.Stage.CONFIRMED)
                    .extracting(DeviceCommand::device, DeviceCommand::stage, DeviceCommand::reason)
                    .containsOnly(tuple(signal, DeviceCommand.Stage.NOT_APPLIED, "refused"));
            assertThat(completedElements(city, number)).containsSubsequence("forecast", "order", "takeBack", "inspect");
            assertThat(city.cases("ctt").getFirst().tokens()).containsExactly("mend");
            assertThat(programmes(city)).containsOnly("normal");
            assertThat(city.cases("iot")).extracting(CityCase::subject).containsExactly(signal);
            assertThat(ClosedLoopCityFixture.conformanceFindings(city.engine)).isEmpty();
        }
    }

    /**
     * Runs until there is a jam, then until its case is idle. The rule fires in the tenth minute, which is simulated in
     * one step, so the case always starts at the same second regardless of the rule engine's timing.
     */
    private static Alert runUntilJamCase(ClosedLoopCityFixture city) {
        city.runUntil(Duration.ofSeconds(570));
        city.advance(90);
        TwinAwait.untilSlow("the jam has a case", () -> !city.cases("ctt").isEmpty());
        city.awaitIdle();
        List<Alert> alerts = city.alerts();
        assertThat(alerts)
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("congestion", SyntheticCity.CORRIDOR));
        return alerts.getFirst();
    }

    private static void approveNextPlan(ClosedLoopCityFixture city, String number) {
        city.runUntil(Duration.ofMinutes(22));
        assertThat(city.stages).as("before the approval").isEmpty();
        String task = city.engine.tasks().inbox(OPERATOR, number).getFirst().id();
        assertThat(city.engine.tasks().open(OPERATOR, task).values()).containsKey("change");
        city.engine.tasks().complete(OPERATOR, task, Map.of("approval", "approve", "approvalReason", "入口排队"));
        city.awaitIdle();
    }

    private TripStatistics baselineTrips() throws IOException {
        ManuallySetClock clock = new ManuallySetClock(ClosedLoopCityFixture.START);
        try (SimulatedCity simulation = SimulatedCity.standalone(CONGESTED, directory.resolve("unwatched"), clock)) {
            for (int second = 1; second <= HOUR.toSeconds(); second++) {
                clock.set(ClosedLoopCityFixture.START.plusSeconds(second));
                simulation.step();
            }
            return simulation.finish();
        }
    }

    private static List<String> completedElements(ClosedLoopCityFixture city, String number) {
        return city.engine.cases().auditTrail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals("completed"))
                .map(CaseService.Step::element)
                .toList();
    }

    private static List<Object> programmes(ClosedLoopCityFixture city) {
        CityState now = city.readModel().now();
        return signals().stream()
                .map(signal ->
                        now.reported(signal).get(CityVocabulary.PROGRAMME).value())
                .toList();
    }

    private static List<String> entryDetectors() {
        return ids(it -> it.value(CityVocabulary.ENTRY).equals(Optional.of(true)));
    }

    private static List<String> signals() {
        return ids(it -> it.type().equals(CityVocabulary.SIGNAL)
                && !it.links(CityVocabulary.ON_CORRIDOR).isEmpty());
    }

    private static List<String> ids(Predicate<CityEntity> wanted) {
        return SyntheticCity.entities(CONGESTED.seed(), CONGESTED.sensors()).stream()
                .filter(wanted)
                .map(CityEntity::id)
                .toList();
    }
}
