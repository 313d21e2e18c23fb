package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.twin.WatchedTown.AUDITOR;
import static org.chancery.twin.WatchedTown.BEGIN;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Cases;
import org.chancery.engine.Devices;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks;
import org.chancery.engine.trial.Insistence;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.CityCluster.Node;
import org.chancery.twin.Order.Stage;
import org.chancery.twin.Uplink.Report;
import org.chancery.twin.ingest.Cabinet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader fails while a congestion alert is active and its case is waiting on device commands. Further elections on
 * a busy machine do not affect the assertions.
 */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class CityFailoverIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Insistence PATIENT = new Insistence(PATIENCE);
    private static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final Actor OPERATOR = new Actor("p-song", "city", Set.of(Actor.Role.CLERK), Set.of("city"));

    private final List<Entity> town = SyntheticCity.entities(1, 0);
    private final List<String> detectors = onCorridor(Terms.DETECTOR);
    private final List<String> signals = onCorridor(Terms.SIGNAL);
    private final SetClock clock = new SetClock(BEGIN);
    private final CityCluster cluster = new CityCluster();

    /** A signal's id is added each time it executes a command. */
    private final List<String> switched = new ArrayList<>();

    private final List<Report> reported = new ArrayList<>();
    private Cabinet cabinet;
    private Instant lastRound = BEGIN;

    @AfterEach
    void stop() {
        Optional.ofNullable(cabinet).ifPresent(Cabinet::close);
        cluster.close();
    }

    @Test
    void theNextLeaderHasTheSameTwinAndBringsTheSameCaseAndOrdersToTheirEnd(@TempDir Path folder) {
        cluster.start(folder, clock);
        aStandbyTakesAWriteToTheLeader();
        equip();
        String done = signals.get(0);
        String unread = signals.get(1);
        cabinet.cutOff(Set.copyOf(signals.subList(2, signals.size())));

        for (int halfMinute = 0; halfMinute < 12; halfMinute++) {
            pass(Duration.ofSeconds(30));
            round();
            await("it is acknowledged", cabinet::tend);
        }
        await("an operator is asked", () -> tokens().contains("choose"));
        Alert alert = alerts(anyEngine()).getFirst();
        String number = alert.caseNumber().orElseThrow();
        choosePlanA(number);
        await("two have applied it", () -> stage(done) == Stage.APPLIED && stage(unread) == Stage.APPLIED);
        await("one is confirmed, and the others are open", () -> {
            readBack(List.of(done));
            return stage(done) == Stage.CONFIRMED && signals.stream().allMatch(this::isOrdered);
        });
        await("it is acknowledged", cabinet::tend);
        pass(Duration.ofSeconds(1));
        round();
        Until.isDone("the twin has what the cabinet will send again", cabinet::missAcknowledgement);

        Node old = cluster.leader();
        Map<String, Object> before = picture(old.mirror().now());
        Optional<Evidence> evidence = Evidence.of(old.mirror(), alert.evidence());
        assertThat(cases(old.engine())).flatExtracting(CityCase::tokens).containsExactly("order");
        cluster.kill(old);

        Node next = cluster.leader();
        assertThat(picture(next.mirror().now())).isEqualTo(before);
        assertThat(Evidence.of(next.mirror(), alert.evidence())).isPresent().isEqualTo(evidence);

        pass(Duration.ofSeconds(30)); // expires the failed node's lock on the step
        cabinet.cutOff(Set.of());
        await("the plan is in force", () -> {
            readBack(signals);
            return tokens().contains("settle");
        });
        await("it is acknowledged", cabinet::tend);
        assertThat(switched).containsExactlyInAnyOrderElementsOf(signals);
        Map<String, Object> after = picture(cluster.leader().mirror().now());
        for (Node node : cluster.nodes) {
            Until.isDone(
                    "its twin is the leader's",
                    () -> after.equals(picture(node.mirror().now())));
            nothingIsLost(node.mirror());
            eachOrderWasGivenOnceAndConfirmed(node.mirror().orders(number));
            oneAlertAndOneLawfulCase(node.engine(), alert.id(), number);
        }
    }

    private void aStandbyTakesAWriteToTheLeader() {
        Node leader = cluster.leader();
        Node standby = cluster.nodes.get((cluster.nodes.indexOf(leader) + 1) % cluster.nodes.size());
        Ngsi.Request write = new Ngsi.Request(
                "POST",
                "https://city.test",
                "/entityOperations/upsert",
                Map.of("content-type", "application/json"),
                "[{\"id\":\"urn:x:hall\",\"type\":\"Hall\"}]".getBytes(StandardCharsets.UTF_8));
        Until.isDone(
                "it is written",
                () -> standby.twin().ngsi().answer(ADMIN, write).status() < 300);
        assertThat(cluster.leader()
                        .twin()
                        .ngsi()
                        .authorship(AUDITOR, "urn:x:hall")
                        .last())
                .map(Ngsi.Write::by)
                .contains(ADMIN.personId());
    }

    private void nothingIsLost(Mirror mirror) {
        Instant end = clock.instant().plusSeconds(1);
        for (String device : Stream.concat(detectors.stream(), signals.stream()).toList()) {
            String attribute = signals.contains(device) ? Terms.PROGRAMME : Terms.OCCUPANCY;
            assertThat(mirror.readings(device, attribute, BEGIN, end, Integer.MAX_VALUE))
                    .extracting(Reading::at, Reading::value)
                    .containsExactlyElementsOf(reported.stream()
                            .filter(report -> report.device().equals(device))
                            .map(report -> tuple(report.at(), report.values().get(attribute)))
                            .toList());
        }
        assertThat(mirror.faults("", BEGIN, end, 100))
                .extracting(Fault::kind)
                .doesNotContain(Fault.Kind.GAP, Fault.Kind.REPLAY, Fault.Kind.CLOCK_SHIFT);
    }

    private void eachOrderWasGivenOnceAndConfirmed(List<Order> stages) {
        for (String signal : signals) {
            assertThat(stages)
                    .filteredOn(order -> order.device().equals(signal))
                    .extracting(Order::stage)
                    .containsExactly(Stage.SENT, Stage.ACKNOWLEDGED, Stage.APPLIED, Stage.CONFIRMED);
        }
    }

    private void oneAlertAndOneLawfulCase(Engine engine, String alert, String number) {
        assertThat(engine.catchUp(PATIENCE)).isTrue();
        assertThat(alerts(engine)).extracting(Alert::id).containsExactly(alert);
        assertThat(engine.controlRoom().alerts().steps(AUDITOR, alert))
                .extracting(Alerts.Step::what)
                .containsExactly("alert-raised", "alert-case-opened");
        assertThat(cases(engine)).extracting(CityCase::number).containsExactly(number);
        assertThat(engine.cases().trail(AUDITOR, number))
                .filteredOn(step -> step.transition().equals("completed"))
                .extracting(Cases.Step::element)
                .containsOnlyOnce("order");
        assertThat(engine.audit(AUDITOR).differences()).isEmpty();
        assertThat(WatchedTown.objections(engine)).isEmpty();
    }

    private void equip() {
        PATIENT.act(() -> cluster.leader()
                .twin()
                .journal()
                .append(town.stream().map(Event.Described::new).toList()));
        Devices devices = anyEngine().controlRoom().devices();
        List<String> all = Stream.concat(detectors.stream(), signals.stream()).toList();
        Map<String, String> keys = new HashMap<>(PATIENT.on(() -> devices.issue(ADMIN, List.of(Cabinet.NAME), "")));
        keys.putAll(PATIENT.on(() -> devices.issue(ADMIN, all, Cabinet.NAME)));
        cluster.nodes.forEach(
                node -> assertThat(node.engine().catchUp(PATIENCE)).isTrue());
        cabinet = new Cabinet(cluster.nodes.stream().map(Node::door).toList(), keys, clock, (signal, what, value) -> {
            switched.add(signal);
            return Optional.empty();
        });
    }

    /** Completes the task on a standby. No simulator is available here, so a user chooses the plan. */
    private void choosePlanA(String number) {
        Node leader = cluster.leader();
        Engine standby = cluster.nodes.stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow()
                .engine();
        assertThat(standby.catchUp(PATIENCE)).isTrue();
        Tasks tasks = standby.tasks();
        String task = tasks.inbox(OPERATOR, number).getFirst().id();
        PATIENT.complete(tasks, OPERATOR, task, Map.of("plan", "A", "choiceReason", "入口排队"));
    }

    /** Keeps the gateway, the jam and the clock running, because an election leaves locks that must expire. */
    private void await(String what, BooleanSupplier condition) {
        Until.isDone(what, () -> {
            if (condition.getAsBoolean()) {
                return true;
            }
            pass(Duration.ofMillis(50));
            if (cabinet.tend() && clock.instant().isAfter(lastRound.plusSeconds(30))) {
                round();
            }
            return false;
        });
    }

    private void round() {
        lastRound = clock.instant();
        report(detectors, Map.of(Terms.OCCUPANCY, 50.0 + lastRound.getEpochSecond() % 7));
    }

    /** Reports the new state of the signals that have switched, if the gateway is idle. */
    private void readBack(List<String> some) {
        List<String> peak = some.stream().filter(switched::contains).toList();
        if (!peak.isEmpty() && cabinet.tend()) {
            pass(Duration.ofMillis(1));
            report(peak, Map.of(Terms.PROGRAMME, "peak"));
        }
    }

    private void report(List<String> devices, Map<String, Object> values) {
        List<Report> reports = devices.stream()
                .map(device -> new Report(device, clock.instant(), values))
                .toList();
        reported.addAll(reports);
        cabinet.report(reports);
    }

    private void pass(Duration span) {
        clock.set(clock.instant().plus(span));
    }

    private boolean isOrdered(String signal) {
        return stage(signal) != null;
    }

    /** Returns null if the signal has no command. */
    private Stage stage(String signal) {
        Order order = cluster.leader().mirror().now().desired(signal).get(Terms.PROGRAMME);
        return order == null ? null : order.stage();
    }

    private List<String> tokens() {
        return cases(anyEngine()).stream()
                .flatMap(open -> open.tokens().stream())
                .toList();
    }

    private Engine anyEngine() {
        return cluster.nodes.getFirst().engine();
    }

    private static List<CityCase> cases(Engine engine) {
        return PATIENT.on(() -> engine.controlRoom().dispatch().cases(AUDITOR, Optional.empty()));
    }

    private static List<Alert> alerts(Engine engine) {
        return PATIENT.on(() -> engine.controlRoom().alerts().standing(AUDITOR, Optional.empty()));
    }

    private static Map<String, Object> picture(State state) {
        Map<String, Object> all = new TreeMap<>();
        state.entities()
                .forEach(it -> all.put(
                        it.id(), List.of(it, Map.copyOf(state.reported(it.id())), Map.copyOf(state.desired(it.id())))));
        return all;
    }

    private List<String> onCorridor(String type) {
        return town.stream()
                .filter(it ->
                        it.type().equals(type) && !it.links(Terms.ON_CORRIDOR).isEmpty())
                .map(Entity::id)
                .toList();
    }
}
