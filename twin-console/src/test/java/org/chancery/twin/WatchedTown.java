package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.processes.city.CityServices;
import org.chancery.rules.TestCalendar;

/**
 * A SUMO city connected to the real engine and twin over MQTT and TLS. The ledgers are in memory, so pauses cause no
 * elections. Simulated time stops while a case is working, so a slow machine only takes longer.
 */
final class WatchedTown implements AutoCloseable {

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    /** A working day's morning. */
    static final Instant BEGIN = Instant.parse("2026-12-01T00:00:00Z");

    /** The steps at which a traffic relief case waits for a timer or a user. */
    private static final Set<String> AT_REST = Set.of("hold", "settle", "pause", "override", "choose", "mend");

    private static final int AT_ONCE = 30;

    final Engine engine;
    final SimulatedCity town;

    /** Every stage of every device command, across all cases. */
    final List<Order> stages = new CopyOnWriteArrayList<>();

    private final SetClock clock = new SetClock(BEGIN);
    private final TwinNode twin;

    WatchedTown(SimulatedCity.Setup setup, Path folder) {
        InMemoryLedger ledger = new InMemoryLedger();
        ledger.sides(new InMemorySides());
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                clock,
                CityServices.bundles(TestCalendar.legalClock()),
                Map.of(),
                true);
        engine = EngineNode.start(config, ledger, new KeysInMemory());
        twin = TwinNode.start(new TwinConfig(folder, clock).simulating(setup), engine);
        twin.journal()
                .follow(events ->
                        events.stream().filter(Order.class::isInstance).forEach(order -> stages.add((Order) order)));
        town = twin.simulated().orElseThrow();
        Until.isDone("it takes messages", () -> twin.intake().standing().taking());
    }

    Duration age() {
        return Duration.between(BEGIN, clock.instant());
    }

    /** Runs until this much time has elapsed, letting cases finish their work after each step. */
    void live(Duration until) {
        while (age().compareTo(until) < 0) {
            go((int) Math.min(AT_ONCE, until.minus(age()).toSeconds()));
            rest();
        }
    }

    /** Waits until all traffic cases are idle. Advances one second when commands need a read-back. */
    void rest() {
        Until.isDone("the office has done what is due", () -> {
            List<Order> open =
                    orders().stream().filter(order -> !order.stage().isLast()).toList();
            if (!open.isEmpty() && open.stream().allMatch(order -> order.stage() == Order.Stage.APPLIED)) {
                go(1);
            }
            return engine.workload().dueJobs() == 0
                    && cases("ctt").stream().allMatch(it -> AT_REST.containsAll(it.tokens()));
        });
        assertThat(engine.workload().incidents()).isZero();
    }

    /** Simulates these seconds and delivers their reports together, without waiting for the engine. */
    void go(int seconds) {
        town.steps(seconds, () -> clock.set(clock.instant().plusSeconds(1)));
    }

    /** Returns each command at its latest stage. */
    List<Order> orders() {
        Map<String, Order> newest = new HashMap<>();
        stages.forEach(stage -> newest.put(stage.id(), stage));
        return List.copyOf(newest.values());
    }

    List<Alert> alerts() {
        return engine.controlRoom().alerts().standing(AUDITOR, Optional.empty());
    }

    /** Returns the service's open cases. */
    List<CityCase> cases(String service) {
        return dispatch().cases(AUDITOR, Optional.empty()).stream()
                .filter(open -> open.service().equals(service))
                .toList();
    }

    Dispatch dispatch() {
        return engine.controlRoom().dispatch();
    }

    Mirror mirror() {
        return twin.mirror(AUDITOR);
    }

    /** Runs the conformance checker on the whole main ledger and returns all findings that are not conformant. */
    static List<Judgement> objections(Engine engine) {
        Judge judge = engine.judge();
        return LongStream.range(0, engine.ledger().head().size())
                .boxed()
                .flatMap(leaf -> judge.judge(leaf, engine.ledger().leaf(leaf).publicPart()).stream())
                .filter(found -> !(found instanceof Judgement.Lawful))
                .toList();
    }

    @Override
    public void close() {
        try (engine) {
            twin.close();
        }
    }
}
