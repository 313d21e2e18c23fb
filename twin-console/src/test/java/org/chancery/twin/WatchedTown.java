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
 * A town on SUMO under the real engine and twin, over MQTT and TLS. The ledgers are in memory, so no pause costs an
 * election; and the town's time stands while a case works, so a slow machine only takes longer.
 */
final class WatchedTown implements AutoCloseable {

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    /** A working day's morning. */
    static final Instant BEGIN = Instant.parse("2026-12-01T00:00:00Z");

    /** Where a case of P19 waits for time to pass, or for a person. */
    private static final Set<String> AT_REST = Set.of("hold", "settle", "pause", "override", "choose", "mend");

    private static final int AT_ONCE = 30;

    final Engine engine;
    final SimulatedCity town;

    /** Every stage of every order, of whichever case. */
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

    /** Until it is so old; whatever a case has to do on the way, it does before the town goes on. */
    void live(Duration until) {
        while (age().compareTo(until) < 0) {
            go((int) Math.min(AT_ONCE, until.minus(age()).toSeconds()));
            rest();
        }
    }

    /** Until its cases of traffic wait. Orders are read back by the town's next second, so that one is let pass. */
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

    /** The reports of these seconds arrive together, and nothing waits for the office. */
    void go(int seconds) {
        town.steps(seconds, () -> clock.set(clock.instant().plusSeconds(1)));
    }

    /** Each at its newest stage. */
    List<Order> orders() {
        Map<String, Order> newest = new HashMap<>();
        stages.forEach(stage -> newest.put(stage.id(), stage));
        return List.copyOf(newest.values());
    }

    List<Alert> alerts() {
        return engine.controlRoom().alerts().standing(AUDITOR, Optional.empty());
    }

    /** Those that are open. */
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

    /** What a witness's judge, reading the whole main ledger, does not call lawful. */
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
