package org.chancery.twin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.twin.WatchedTown.AUDITOR;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Cases;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the unattended loop from a SUMO detector to the effect recorded in the ledger, with the bundled tables and
 * models. {@code ./chancery bench city} does the same with more seeds, on three voters and without pausing the
 * simulation for the engine.
 */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class ClosedLoopIT {

    private static final Setup CONGESTED = new Setup(1, 300, true, false);
    private static final Setup CALM = new Setup(1, 300, false, false);
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path folder;

    @Test
    void aJamOpensACaseWhoseOrdersRelieveItAndWhoseEffectIsPublished() {
        List<Trip> without = unwatched();
        try (WatchedTown city = new WatchedTown(CONGESTED, folder.resolve("watched"))) {
            Alert jam = jam(city);
            String number = jam.caseNumber().orElseThrow();
            assertThat(Evidence.of(city.mirror(), jam.evidence()).orElseThrow().readings())
                    .extracting(Evidence.Series::device)
                    .isNotEmpty()
                    .isSubsetOf(entries());
            assertThat(city.cases("ctt").getFirst().tokens()).contains("settle");
            assertThat(programmes(city)).containsOnly("peak");

            city.live(HOUR);
            List<Trip> with = ofTheHour(city.town);
            assertThat(change(Way.CORRIDOR, without, with)).isLessThanOrEqualTo(-0.30);
            assertThat(change(Way.CROSS, without, with)).isLessThanOrEqualTo(0.05);

            assertThat(city.cases("ctt")).isEmpty();
            assertThat(programmes(city)).containsOnly("normal");
            assertThat(city.orders())
                    .extracting(Order::caseNumber, Order::stage)
                    .containsOnly(tuple(number, Order.Stage.CONFIRMED));
            assertThat(completed(city, number)).containsSubsequence("read", "whatIf", "order", "measure", "order");
            List<Effect> effects = city.dispatch().effects(Cases.MOST);
            assertThat(effects).extracting(Effect::caseNumber).containsExactly(number);
            Effect effect = effects.getFirst();
            assertThat(effect.after())
                    .isLessThan(effect.before())
                    .isLessThan(effect.without().orElseThrow());
            assertThat(new String(city.engine.ledger().leaf(effect.leaf()).publicPart(), UTF_8))
                    .contains("\"effectBefore\":", "\"effectAfter\":", "\"ordersHash\":\"");
            assertThat(WatchedTown.objections(city.engine)).isEmpty();
        }
    }

    @Test
    void aSpoofAReplayAShiftedClockAndAStuckValueHaveFourReasonsAndNothingIsOrdered() {
        List<String> stations = ids(it -> it.type().equals(Terms.AIR_STATION));
        String spoofed = entries().getFirst();
        String replayed = stations.getLast();
        String shifted = stations.getFirst();
        String stuck = entries().getLast();
        try (WatchedTown city = new WatchedTown(CALM, folder)) {
            city.live(Duration.ofMinutes(3));
            city.town.suffer(new Mischief.Spoofed(spoofed, Map.of(Terms.OCCUPANCY, 80.0)));
            city.town.suffer(new Mischief.Replayed(replayed));
            city.town.suffer(new Mischief.ClockShifted(shifted, Duration.ofHours(-2)));
            city.town.suffer(new Mischief.Stuck(stuck));
            city.live(Duration.ofMinutes(22));

            // The stuck value is detected last; by then the rule engine has seen 15 minutes of the spoofed jam.
            Until.isDone("each is to be inspected", () -> city.cases("iot").size() >= 4);
            assertThat(city.alerts())
                    .extracting(Alert::rule, Alert::subject)
                    .containsExactlyInAnyOrder(
                            tuple("spoofed", spoofed),
                            tuple("replayed", replayed),
                            tuple("clock-shifted", shifted),
                            tuple("stuck", stuck));
            assertThat(city.dispatch().cases(AUDITOR, Optional.empty()))
                    .extracting(CityCase::service)
                    .containsOnly("iot");
            assertThat(city.stages).isEmpty();
            assertThat(WatchedTown.objections(city.engine)).isEmpty();
        }
    }

    @Test
    void aSignalThatRefusesIsNotAppliedAndTheCaseTakesAllBack() {
        String signal = signals().getFirst();
        try (WatchedTown city = new WatchedTown(CONGESTED, folder)) {
            city.town.suffer(new Mischief.Refusing(signal));
            String number = jam(city).caseNumber().orElseThrow();

            assertThat(city.orders())
                    .filteredOn(order -> order.stage() != Order.Stage.CONFIRMED)
                    .extracting(Order::device, Order::stage, Order::reason)
                    .containsOnly(tuple(signal, Order.Stage.NOT_APPLIED, "refused"));
            assertThat(completed(city, number)).containsSubsequence("whatIf", "order", "takeBack", "inspect");
            assertThat(city.cases("ctt").getFirst().tokens()).containsExactly("mend");
            assertThat(programmes(city)).containsOnly("normal");
            assertThat(city.cases("iot")).extracting(CityCase::subject).containsExactly(signal);
            assertThat(WatchedTown.objections(city.engine)).isEmpty();
        }
    }

    /**
     * Runs until there is a jam, then until its case is idle. The rule fires in the tenth minute, which is simulated in
     * one step, so the case always starts at the same second regardless of the rule engine's timing.
     */
    private static Alert jam(WatchedTown city) {
        city.live(Duration.ofSeconds(570));
        city.go(90);
        Until.isDone("the jam has a case", () -> !city.cases("ctt").isEmpty());
        city.rest();
        List<Alert> alerts = city.alerts();
        assertThat(alerts)
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("congestion", SyntheticCity.CORRIDOR));
        return alerts.getFirst();
    }

    private List<Trip> unwatched() {
        SetClock clock = new SetClock(WatchedTown.BEGIN);
        try (SimulatedCity town = SimulatedCity.alone(CONGESTED, folder.resolve("unwatched"), clock)) {
            for (int second = 1; second <= HOUR.toSeconds(); second++) {
                clock.set(WatchedTown.BEGIN.plusSeconds(second));
                town.step();
            }
            return ofTheHour(town);
        }
    }

    private static List<Trip> ofTheHour(SimulatedCity town) {
        return town.trips().stream().filter(trip -> !trip.setOut().isNegative()).toList();
    }

    private static double change(Way way, List<Trip> without, List<Trip> with) {
        double before = Trip.mean(without, way);
        double after = Trip.mean(with, way);
        System.out.printf("ClosedLoopIT: %s takes %.0f s without action, %.0f s with%n", way, before, after);
        return after / before - 1;
    }

    private static List<String> completed(WatchedTown city, String number) {
        return city.engine.cases().trail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals("completed"))
                .map(Cases.Step::element)
                .toList();
    }

    private static List<Object> programmes(WatchedTown city) {
        State now = city.mirror().now();
        return signals().stream()
                .map(signal -> now.reported(signal).get(Terms.PROGRAMME).value())
                .toList();
    }

    private static List<String> entries() {
        return ids(it -> it.value(Terms.ENTRY).equals(Optional.of(true)));
    }

    private static List<String> signals() {
        return ids(it ->
                it.type().equals(Terms.SIGNAL) && !it.links(Terms.ON_CORRIDOR).isEmpty());
    }

    private static List<String> ids(Predicate<Entity> wanted) {
        return SyntheticCity.entities(CONGESTED.seed(), CONGESTED.sensors()).stream()
                .filter(wanted)
                .map(Entity::id)
                .toList();
    }
}
