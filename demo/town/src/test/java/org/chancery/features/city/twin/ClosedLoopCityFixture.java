package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.console.ManuallySetClock;
import org.chancery.demo.town.SimulatedCity;
import org.chancery.demo.town.SimulationSetup;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;

/**
 * A SUMO city connected to the real engine and twin over MQTT and TLS. The ledgers are in memory, so pauses cause no
 * elections. Simulated time stops while a case is working, so a slow machine only takes longer.
 */
final class ClosedLoopCityFixture implements AutoCloseable {

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    /** A working day's morning. */
    static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

    /** The steps at which a traffic relief case waits for a timer or a user. */
    private static final Set<String> WAIT_STATES = Set.of("approve", "noPlan", "inForce", "mend");

    private static final int STEP_SECONDS = 30;
    private static final Duration FORECAST_TIMEOUT = Duration.ofMinutes(10);

    final Engine engine;
    final SimulatedCity simulation;

    /** Every stage of every device command, across all cases. */
    final List<DeviceCommand> stages = new CopyOnWriteArrayList<>();

    private final ManuallySetClock clock = new ManuallySetClock(START);
    private final TwinNode twin;

    ClosedLoopCityFixture(SimulationSetup setup, Path directory) {
        this(setup, directory, TrafficForecaster.SUMO);
    }

    ClosedLoopCityFixture(SimulationSetup setup, Path directory, TrafficForecaster.Factory forecasters) {
        InMemoryLedger ledger = new InMemoryLedger();
        ledger.sides(new InMemorySideLedgers());
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                clock,
                ShippedPacks.bundlesFor("city", TestCalendar.legalClock()),
                Map.of(),
                true);
        engine = EngineNode.start(config, ledger, new InMemorySubjectKeyStore());
        twin = TwinNode.start(new TwinConfig(directory, clock).withSimulation(setup), engine, forecasters);
        twin.journal()
                .subscribe(events -> events.stream()
                        .filter(DeviceCommand.class::isInstance)
                        .forEach(command -> stages.add((DeviceCommand) command)));
        simulation = (SimulatedCity) twin.simulator().orElseThrow();
        TwinAwait.untilSlow("it takes messages", () -> twin.ingest().status().accepting());
    }

    Duration elapsed() {
        return Duration.between(START, clock.instant());
    }

    /** Runs until this much time has elapsed, letting cases finish their work after each step. */
    void runUntil(Duration until) {
        while (elapsed().compareTo(until) < 0) {
            advance((int) Math.min(STEP_SECONDS, until.minus(elapsed()).toSeconds()));
            awaitIdle();
        }
    }

    /** Waits until all traffic cases are idle. Advances one second when commands need a read-back. */
    void awaitIdle() {
        await().atMost(FORECAST_TIMEOUT)
                .pollInSameThread()
                .pollInterval((count, _) -> Duration.ofMillis(Math.min(10L * count, 1_000)))
                .until(() -> {
                    List<DeviceCommand> open = commands().stream()
                            .filter(command -> !command.stage().isFinal())
                            .toList();
                    if (!open.isEmpty()
                            && open.stream().allMatch(command -> command.stage() == DeviceCommand.Stage.APPLIED)) {
                        advance(1);
                    }
                    return engine.workload().dueJobs() == 0
                            && cases("ctt").stream().allMatch(it -> WAIT_STATES.containsAll(it.tokens()));
                });
        assertThat(engine.workload().incidents()).isZero();
    }

    /** Simulates these seconds and delivers their reports together, without waiting for the engine. */
    void advance(int seconds) {
        simulation.steps(seconds, () -> clock.set(clock.instant().plusSeconds(1)));
    }

    /** Returns each command at its latest stage. */
    List<DeviceCommand> commands() {
        Map<String, DeviceCommand> newest = new HashMap<>();
        stages.forEach(stage -> newest.put(stage.id(), stage));
        return List.copyOf(newest.values());
    }

    List<Alert> alerts() {
        return engine.service(AlertService.class).listActive(AUDITOR, Optional.empty());
    }

    /** Returns the service's open cases. */
    List<CityCase> cases(String service) {
        return cityCases().cases(AUDITOR, Optional.empty()).stream()
                .filter(open -> open.service().equals(service))
                .toList();
    }

    CityCaseService cityCases() {
        return engine.service(CityCaseService.class);
    }

    TwinReadModel readModel() {
        return twin.readModel(AUDITOR);
    }

    /** Runs the conformance checker on the whole main ledger and returns all findings that are not conformant. */
    static List<ConformanceFinding> conformanceFindings(Engine engine) {
        ConformanceChecker checker = engine.newConformanceChecker();
        return LongStream.range(0, engine.ledger().head().size())
                .boxed()
                .flatMap(leaf -> checker.check(leaf, engine.ledger().record(leaf)).stream())
                .filter(found -> !(found instanceof ConformanceFinding.Conformant))
                .toList();
    }

    @Override
    public void close() {
        try (engine) {
            twin.close();
        }
    }
}
