package org.chancery.perf.city;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.processes.city.CityServices;
import org.chancery.rules.LegalClock;
import org.chancery.twin.Mirror;
import org.chancery.twin.SimulatedCity;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.TwinNode;

/**
 * A simulated city controlled only by the rules and cases of a full node: three voters, engine, twin, and MQTT over
 * TLS. Time runs up to 120 times faster than real time, which makes the rules appear slower than they are. It drops to
 * real time while a case opens, reads, simulates or sends commands, so those take their true duration.
 */
final class Morning implements AutoCloseable {

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    /** The traffic relief steps that run in real time, because the jam does not wait for them. */
    private static final Set<String> AT_WORK = Set.of("read", "whatIf", "order", "takeBack", "inspect");

    private static final int FASTER = 120;
    private static final int AT_ONCE = 10;

    private final CityClock clock = new CityClock();
    private final Instant began = clock.instant();
    private final Quorum quorum;
    private final Engine engine;
    private final TwinNode twin;
    private final Map<String, Alert> alerts = new LinkedHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();

    private List<CityCase> cases = List.of();

    Morning(Setup setup, Path folder) throws InterruptedException {
        quorum = Quorum.start(QuorumConfig.singleMachine("bench.example/main", folder));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(folder.resolve("engine")),
                clock,
                CityServices.bundles(LegalClock.china()),
                Map.of(),
                true);
        engine = EngineNode.start(config, quorum.ledger(), quorum.personKeys());
        engine.onChange(() -> changed.set(true));
        twin = TwinNode.start(new TwinConfig(folder.resolve("twin"), clock).simulating(setup), engine);
        while (!twin.intake().standing().taking()) {
            Thread.sleep(50);
        }
    }

    SimulatedCity town() {
        return twin.simulated().orElseThrow();
    }

    /** Runs until this much simulated time has passed since the start, or until {@code done}. */
    void run(Duration until, BooleanSupplier done) throws InterruptedException {
        while (since(clock.instant()).compareTo(until) < 0 && !done.getAsBoolean()) {
            long real = System.nanoTime();
            boolean atWork = isAtWork();
            town().steps(atWork ? 1 : AT_ONCE, clock::tick);
            Duration lasts =
                    atWork ? Duration.ofSeconds(1) : Duration.ofSeconds(AT_ONCE).dividedBy(FASTER);
            Thread.sleep(lasts.minusNanos(System.nanoTime() - real));
            if (changed.getAndSet(false)) {
                look();
            }
        }
    }

    private boolean isAtWork() {
        return open("ctt").anyMatch(open -> !Collections.disjoint(open.tokens(), AT_WORK))
                || jams().anyMatch(jam -> jam.caseNumber().isEmpty());
    }

    private void look() {
        engine.controlRoom()
                .alerts()
                .standing(AUDITOR, Optional.empty())
                .forEach(alert -> alerts.put(alert.id(), alert));
        cases = engine.controlRoom().dispatch().cases(AUDITOR, Optional.empty());
    }

    Duration since(Instant moment) {
        return Duration.between(began, moment);
    }

    /** Returns every alert that has been active, in its last observed state. */
    Collection<Alert> alerts() {
        return alerts.values();
    }

    Stream<Alert> jams() {
        return alerts().stream().filter(alert -> alert.rule().equals("congestion"));
    }

    Stream<CityCase> open(String service) {
        return cases.stream().filter(open -> open.service().equals(service));
    }

    Mirror mirror() {
        return twin.mirror(AUDITOR);
    }

    Engine engine() {
        return engine;
    }

    /** Runs a witness's conformance checker over the main ledger and returns all findings other than conformant. */
    List<Judgement> objections() {
        Judge judge = engine.judge();
        return engine.ledger().leaves(0, engine.ledger().head().size()).stream()
                .flatMap(leaf -> judge.judge(leaf.index(), leaf.publicPart()).stream())
                .filter(found -> !(found instanceof Judgement.Lawful))
                .toList();
    }

    @Override
    public void close() {
        twin.close();
        engine.close();
        quorum.close();
    }
}
