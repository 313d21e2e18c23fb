package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.city.twin.ClosedLoopCityFixture.AUDITOR;
import static org.chancery.features.city.twin.ClosedLoopCityFixture.START;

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
import org.chancery.console.ManuallySetClock;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.CityClusterFixture.Node;
import org.chancery.features.city.twin.DeviceCommand.Stage;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.ingest.FakeRoadsideGateway;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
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

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final RetryingClient RETRY = new RetryingClient(TIMEOUT);
    private static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final Actor OPERATOR = new Actor("p-song", "city", Set.of(Actor.Role.CLERK), Set.of("city"));

    private final List<CityEntity> entities = SyntheticCity.entities(1, 0);
    private final List<String> detectors = onCorridor(CityVocabulary.DETECTOR);
    private final List<String> signals = onCorridor(CityVocabulary.SIGNAL);
    private final ManuallySetClock clock = new ManuallySetClock(START);
    private final CityClusterFixture cluster = new CityClusterFixture();

    /** A signal's id is added each time it executes a command. */
    private final List<String> switched = new ArrayList<>();

    private final List<Report> reported = new ArrayList<>();
    private FakeRoadsideGateway gateway;
    private String commanded = "";
    private boolean jammed;
    private Instant lastReport = START;

    @AfterEach
    void stop() {
        Optional.ofNullable(gateway).ifPresent(FakeRoadsideGateway::close);
        cluster.close();
    }

    @Test
    void nextLeaderHasTheSameTwinAndBringsTheSameCaseAndOrdersToTheirEnd(@TempDir Path directory) {
        cluster.start(directory, clock);
        checkStandbyForwardsWrite();
        setUpDevices();
        String done = signals.get(0);
        String unread = signals.get(1);
        gateway.dropCommandsTo(Set.copyOf(signals.subList(2, signals.size())));

        for (int halfMinute = 0; halfMinute < 42; halfMinute++) { // a quarter of an hour of counts, and then the jam
            advanceClock(Duration.ofSeconds(30));
            jammed = halfMinute >= 30;
            reportCongestion();
            await("it is acknowledged", gateway::poll);
        }
        await("an operator is asked", () -> tokens().contains("approve"));
        Alert alert = alerts(anyEngine()).getFirst();
        String number = alert.caseNumber().orElseThrow();
        approvePlan(number);
        await("two have applied it", () -> stage(done) == Stage.APPLIED && stage(unread) == Stage.APPLIED);
        await("one is confirmed, and the others are open", () -> {
            readBack(List.of(done));
            return stage(done) == Stage.CONFIRMED && signals.stream().allMatch(this::hasCommand);
        });
        await("it is acknowledged", gateway::poll);
        advanceClock(Duration.ofSeconds(1));
        reportCongestion();
        TwinAwait.untilSlow("the twin has what the cabinet will send again", gateway::publishIgnoringAck);

        Node old = cluster.leader();
        Map<String, Object> before = snapshot(old.readModel().now());
        Optional<AlertEvidence> evidence = AlertEvidence.find(old.readModel(), alert.evidence());
        assertThat(cases(old.engine())).flatExtracting(CityCase::tokens).containsExactly("order");
        cluster.kill(old);

        Node next = cluster.leader();
        assertThat(snapshot(next.readModel().now())).isEqualTo(before);
        assertThat(AlertEvidence.find(next.readModel(), alert.evidence()))
                .isPresent()
                .isEqualTo(evidence);

        advanceClock(Duration.ofSeconds(30)); // expires the failed node's lock on the step
        gateway.dropCommandsTo(Set.of());
        await("the plan is in force", () -> {
            readBack(signals);
            return tokens().contains("inForce");
        });
        await("it is acknowledged", gateway::poll);
        assertThat(switched).containsExactlyInAnyOrderElementsOf(signals);
        Map<String, Object> after = snapshot(cluster.leader().readModel().now());
        for (Node node : cluster.nodes) {
            TwinAwait.untilSlow(
                    "its twin is the leader's",
                    () -> after.equals(snapshot(node.readModel().now())));
            assertNoReadingsLost(node.readModel());
            assertEachCommandConfirmedOnce(node.readModel().commands(number));
            assertOneAlertAndConformantCase(node.engine(), alert.id(), number);
        }
    }

    private void checkStandbyForwardsWrite() {
        Node leader = cluster.leader();
        Node standby = cluster.nodes.get((cluster.nodes.indexOf(leader) + 1) % cluster.nodes.size());
        NgsiService.Request write = new NgsiService.Request(
                "POST",
                "https://city.test",
                "/entityOperations/upsert",
                Map.of("content-type", "application/json"),
                "[{\"id\":\"urn:x:hall\",\"type\":\"Hall\"}]".getBytes(StandardCharsets.UTF_8));
        TwinAwait.untilSlow(
                "it is written",
                () -> standby.twin().ngsi().handle(ADMIN, write).status() < 300);
        assertThat(cluster.leader()
                        .twin()
                        .ngsi()
                        .authorship(AUDITOR, "urn:x:hall")
                        .last())
                .map(NgsiService.Write::by)
                .contains(ADMIN.personId());
    }

    private void assertNoReadingsLost(TwinReadModel readModel) {
        Instant end = clock.instant().plusSeconds(1);
        for (String device : Stream.concat(detectors.stream(), signals.stream()).toList()) {
            String attribute = signals.contains(device) ? CityVocabulary.PROGRAMME : CityVocabulary.OCCUPANCY;
            assertThat(readModel.readings(device, attribute, START, end, Integer.MAX_VALUE))
                    .extracting(SensorReading::at, SensorReading::value)
                    .containsExactlyElementsOf(reported.stream()
                            .filter(report -> report.device().equals(device))
                            .map(report -> tuple(report.at(), report.values().get(attribute)))
                            .toList());
        }
        assertThat(readModel.faults("", START, end, 100))
                .extracting(IngestFault::kind)
                .doesNotContain(IngestFault.Kind.GAP, IngestFault.Kind.REPLAY, IngestFault.Kind.CLOCK_SHIFT);
    }

    private void assertEachCommandConfirmedOnce(List<DeviceCommand> stages) {
        for (String signal : signals) {
            assertThat(stages)
                    .filteredOn(command -> command.device().equals(signal))
                    .extracting(DeviceCommand::stage)
                    .containsExactly(Stage.SENT, Stage.ACKNOWLEDGED, Stage.APPLIED, Stage.CONFIRMED);
        }
    }

    private void assertOneAlertAndConformantCase(Engine engine, String alert, String number) {
        assertThat(engine.catchUp(TIMEOUT)).isTrue();
        assertThat(alerts(engine)).extracting(Alert::id).containsExactly(alert);
        assertThat(engine.service(AlertService.class).history(AUDITOR, alert))
                .extracting(AlertService.HistoryEntry::transition)
                .containsExactly("alert-raised", "alert-case-opened");
        assertThat(cases(engine)).extracting(CityCase::number).containsExactly(number);
        assertThat(engine.cases().auditTrail(AUDITOR, number))
                .filteredOn(step -> step.transition().equals("completed"))
                .extracting(CaseService.Step::element)
                .containsOnlyOnce("order");
        assertThat(engine.audit(AUDITOR).differences()).isEmpty();
        assertThat(ClosedLoopCityFixture.conformanceFindings(engine)).isEmpty();
    }

    private void setUpDevices() {
        RETRY.run(() -> cluster.leader()
                .twin()
                .journal()
                .append(entities.stream().map(TwinEvent.EntityUpserted::new).toList()));
        DeviceService devices = anyEngine().service(DeviceService.class);
        List<String> all = Stream.concat(detectors.stream(), signals.stream()).toList();
        Map<String, String> keys =
                new HashMap<>(RETRY.call(() -> devices.issueKeys(ADMIN, List.of(FakeRoadsideGateway.NAME), "")));
        keys.putAll(RETRY.call(() -> devices.issueKeys(ADMIN, all, FakeRoadsideGateway.NAME)));
        cluster.nodes.forEach(node -> assertThat(node.engine().catchUp(TIMEOUT)).isTrue());
        gateway = new FakeRoadsideGateway(
                cluster.nodes.stream().map(Node::endpoint).toList(), keys, clock, (signal, what, value) -> {
                    commanded = value;
                    switched.add(signal);
                    return Optional.empty();
                });
    }

    /** Completes the task on a standby. */
    private void approvePlan(String number) {
        Node leader = cluster.leader();
        Engine standby = cluster.nodes.stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow()
                .engine();
        assertThat(standby.catchUp(TIMEOUT)).isTrue();
        UserTaskService tasks = standby.tasks();
        String task = tasks.inbox(OPERATOR, number).getFirst().id();
        RETRY.complete(tasks, OPERATOR, task, Map.of("approval", "approve", "approvalReason", "入口排队"));
    }

    /** Keeps the gateway, the jam and the clock running, because an election leaves locks that must expire. */
    private void await(String what, BooleanSupplier condition) {
        TwinAwait.untilSlow(what, () -> {
            if (condition.getAsBoolean()) {
                return true;
            }
            advanceClock(Duration.ofMillis(50));
            if (gateway.poll() && clock.instant().isAfter(lastReport.plusSeconds(30))) {
                reportCongestion();
            }
            return false;
        });
    }

    private void reportCongestion() {
        lastReport = clock.instant();
        report(
                detectors,
                Map.of(
                        CityVocabulary.OCCUPANCY,
                        (jammed ? 50.0 : 5.0) + lastReport.getEpochSecond() % 7,
                        CityVocabulary.TURNS,
                        CannedForecaster.TURNS));
    }

    /** Reports the new state of the signals that have switched, if the gateway is idle. */
    private void readBack(List<String> some) {
        List<String> planned = some.stream().filter(switched::contains).toList();
        if (!planned.isEmpty() && gateway.poll()) {
            advanceClock(Duration.ofMillis(1));
            report(planned, Map.of(CityVocabulary.PROGRAMME, commanded));
        }
    }

    private void report(List<String> devices, Map<String, Object> values) {
        List<Report> reports = devices.stream()
                .map(device -> new Report(device, clock.instant(), values))
                .toList();
        reported.addAll(reports);
        gateway.report(reports);
    }

    private void advanceClock(Duration span) {
        clock.set(clock.instant().plus(span));
    }

    private boolean hasCommand(String signal) {
        return stage(signal) != null;
    }

    /** Returns null if the signal has no command. */
    private Stage stage(String signal) {
        DeviceCommand command =
                cluster.leader().readModel().now().desired(signal).get(CityVocabulary.PROGRAMME);
        return command == null ? null : command.stage();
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
        return RETRY.call(() -> engine.service(CityCaseService.class).cases(AUDITOR, Optional.empty()));
    }

    private static List<Alert> alerts(Engine engine) {
        return RETRY.call(() -> engine.service(AlertService.class).listActive(AUDITOR, Optional.empty()));
    }

    private static Map<String, Object> snapshot(CityState state) {
        Map<String, Object> all = new TreeMap<>();
        state.entities()
                .forEach(it -> all.put(
                        it.id(), List.of(it, Map.copyOf(state.reported(it.id())), Map.copyOf(state.desired(it.id())))));
        return all;
    }

    private List<String> onCorridor(String type) {
        return entities.stream()
                .filter(it -> it.type().equals(type)
                        && !it.links(CityVocabulary.ON_CORRIDOR).isEmpty())
                .map(CityEntity::id)
                .toList();
    }
}
