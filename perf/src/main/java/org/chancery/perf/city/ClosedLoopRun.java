package org.chancery.perf.city;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.demo.town.SimulatedCity;
import org.chancery.demo.town.SimulationSetup;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.LegalClock;

/**
 * A simulated city controlled only by the rules and cases of a full node: three voters, engine, twin, and MQTT over
 * TLS. Time runs up to 120 times faster than real time, which makes the rules appear slower than they are. It stands
 * still while a traffic case works, except that devices go on reporting so that commands are confirmed.
 */
final class ClosedLoopRun implements AutoCloseable {

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    private static final Actor OPERATOR =
            new Actor("p-operator", "city", Set.of(Actor.Role.CITY_OPERATOR, Actor.Role.CLERK), Set.of("city"));

    /** The steps at which a traffic case waits for a timer or an operator. */
    private static final Set<String> WAIT_STATES =
            Set.of("approve", "noPlan", "scheduled", "inForce", "review", "mend");

    /** What the operator answers, by step. */
    private static final Map<String, Map<String, Object>> ANSWERS = Map.of(
            "approve", Map.of("approval", "approve", "approvalReason", "As proposed"),
            "review", Map.of("decision", "keep", "decisionReason", "As proposed"));

    /** On a busy machine, the voters may elect another leader. */
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(2));

    /** A later report would count as late. */
    private static final int MAX_BATCH_SECONDS = 60;

    private static final int SPEED_UP = 120;
    private static final int STEPS_PER_BATCH = 10;

    private final SteppedClock clock = new SteppedClock();
    private final Instant start = clock.instant();
    private final LedgerNode ledgerNode;
    private final Engine engine;
    private final TwinNode twin;
    private final Map<String, Alert> alerts = new LinkedHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();

    private List<CityCase> cases = List.of();

    ClosedLoopRun(SimulationSetup setup, Path directory) throws InterruptedException {
        this(setup, Optional.empty(), directory);
    }

    /** @param model with one, no rule watches the devices, which would be reported as silent whenever the clock jumps */
    ClosedLoopRun(SimulationSetup setup, Optional<TrafficModelFiles> model, Path directory)
            throws InterruptedException {
        ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(directory.resolve("engine")),
                clock.inOfficeZone(),
                ShippedPacks.bundlesFor("city", LegalClock.china()).stream()
                        .filter(pack -> model.isEmpty() || pack.resources().containsKey("ctt.bpmn"))
                        .toList(),
                Map.of(),
                true);
        engine = EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys());
        engine.onChange(() -> changed.set(true));
        twin = TwinNode.start(
                new TwinConfig(directory.resolve("twin"), clock.inOfficeZone())
                        .withSimulation(setup)
                        .withTrafficModel(model),
                engine);
        while (!twin.ingest().status().accepting()) {
            Thread.sleep(50);
        }
    }

    SimulatedCity city() {
        return (SimulatedCity) twin.simulator().orElseThrow();
    }

    /** Runs until this much simulated time has passed since the start, or until {@code done}. */
    void run(Duration until, BooleanSupplier done) throws InterruptedException {
        while (elapsedAt(clock.instant()).compareTo(until) < 0 && !done.getAsBoolean()) {
            long real = System.nanoTime();
            long secondsLeft = until.minus(elapsedAt(clock.instant())).toSeconds();
            city().steps(Math.clamp(secondsLeft, 1, STEPS_PER_BATCH), clock::tick);
            Thread.sleep(Duration.ofSeconds(STEPS_PER_BATCH).dividedBy(SPEED_UP).minusNanos(System.nanoTime() - real));
            if (changed.getAndSet(false)) {
                answerTasks();
            }
        }
    }

    /** Simulates this time as quickly as possible, without waiting for the rules. */
    void fastForward(Duration time) throws InterruptedException {
        for (long left = time.toSeconds(); left > 0; left -= MAX_BATCH_SECONDS) {
            city().steps((int) Math.min(left, MAX_BATCH_SECONDS), clock::tick);
        }
        awaitIdle();
    }

    /** Sets the clock so that the next step is at this time. */
    void jumpTo(Instant time) {
        clock.set(time.minusSeconds(1));
    }

    Instant now() {
        return clock.instant();
    }

    String timeOfDay(Instant time) {
        return LocalTime.ofInstant(time, clock.inOfficeZone().getZone()).toString();
    }

    /** Waits until no traffic case has work to do. It simulates a second whenever commands wait for a reading. */
    void awaitIdle() throws InterruptedException {
        while (true) {
            boolean timersDone = engine.workload().dueJobs() == 0;
            refresh();
            if (engine.workload().incidents() > 0) {
                throw new IllegalStateException("A case has an incident; see the log");
            }
            if (timersDone && openCases("ctt").allMatch(open -> WAIT_STATES.containsAll(open.tokens()))) {
                return;
            }
            List<DeviceCommand.Stage> pending = readModel().now().entities().stream()
                    .flatMap(device -> readModel().now().desired(device.id()).values().stream())
                    .map(DeviceCommand::stage)
                    .filter(stage -> !stage.isFinal())
                    .distinct()
                    .toList();
            if (pending.equals(List.of(DeviceCommand.Stage.APPLIED))) {
                city().steps(1, clock::tick);
            }
            Thread.sleep(isAt("forecast") ? 2_000 : 100);
        }
    }

    /** Approves and keeps whatever a traffic case proposes, as an operator who trusts it would. */
    void answerTasks() throws InterruptedException {
        awaitIdle();
        openCases("ctt")
                .flatMap(open -> engine.tasks().inbox(OPERATOR, open.number()).stream())
                .filter(task -> ANSWERS.containsKey(task.element()))
                .forEach(task -> RETRY.complete(engine.tasks(), OPERATOR, task.id(), ANSWERS.get(task.element())));
        awaitIdle();
    }

    /** Opens a traffic case as an operator, and returns its number. */
    String openCase(Map<String, Object> facts) {
        CityCaseService cityCases = engine.service(CityCaseService.class);
        cityCases.open(OPERATOR, "ctt", facts, "bench");
        return cityCases.findCaseNumber(OPERATOR, "bench").orElseThrow();
    }

    boolean isAt(String step) {
        return openCases("ctt").anyMatch(open -> open.tokens().contains(step));
    }

    /** Returns what the form of a case's task shows. */
    Map<String, Object> readTask(String number) {
        return engine.tasks()
                .open(
                        OPERATOR,
                        engine.tasks().inbox(OPERATOR, number).getFirst().id())
                .values();
    }

    Optional<TrafficForecast> findForecast(String number) {
        return twin.artifacts(AUDITOR, number).reversed().stream()
                .filter(artifact -> artifact.kind() == CaseArtifact.Kind.FORECAST)
                .findFirst()
                .flatMap(artifact -> twin.forecasts().find(AUDITOR, artifact.hash()))
                .map(document -> document.resultNow().forecast());
    }

    private void refresh() {
        engine.service(AlertService.class)
                .listActive(AUDITOR, Optional.empty())
                .forEach(alert -> alerts.put(alert.id(), alert));
        cases = engine.service(CityCaseService.class).cases(AUDITOR, Optional.empty());
    }

    Duration elapsedAt(Instant moment) {
        return Duration.between(start, moment);
    }

    /** Returns every alert that has been active, in its last observed state. */
    Collection<Alert> alerts() {
        return alerts.values();
    }

    Stream<Alert> jams() {
        return alerts().stream().filter(alert -> alert.rule().equals("congestion"));
    }

    Stream<CityCase> openCases(String service) {
        return cases.stream().filter(open -> open.service().equals(service));
    }

    NgsiService ngsi() {
        return twin.ngsi();
    }

    TwinReadModel readModel() {
        return twin.readModel(AUDITOR);
    }

    Engine engine() {
        return engine;
    }

    /** Runs a witness's conformance checker over the main ledger and returns all findings other than conformant. */
    List<ConformanceFinding> conformanceFindings() {
        ConformanceChecker checker = engine.newConformanceChecker();
        return engine.ledger().leaves(0, engine.ledger().head().size()).stream()
                .flatMap(leaf -> checker.check(leaf.index(), engine.ledger().record(leaf)).stream())
                .filter(found -> !(found instanceof ConformanceFinding.Conformant))
                .toList();
    }

    @Override
    public void close() {
        twin.close();
        engine.close();
        ledgerNode.close();
    }
}
