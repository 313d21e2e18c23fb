package org.chancery.twin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Intake;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.State;
import org.chancery.twin.Uplink;
import org.chancery.twin.Uplink.Report;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the simulation on the journal's leader. It pauses without a quorum and stops only when another node takes over.
 * Otherwise every election would clear the jam, which would be measured as the effect of a case. Thread-safe.
 */
public final class Presence implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Presence.class);

    /** The actor recorded in the ledger for enrolling the simulated devices. */
    private static final Actor INSTALLER = new Actor("simulation", "city", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private static final String SHELF = "simulation";
    private static final String FOUNDED = "founded";
    private static final String TOWN = "town";
    private static final String HOST = "host";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final Simulation simulation;
    private final Journal journal;
    private final Mirror mirror;
    private final Intake intake;
    private final String host = UUID.randomUUID().toString();
    private final CountDownLatch open = new CountDownLatch(1);
    private final AtomicReference<Uplink> uplink = new AtomicReference<>();
    private boolean described;

    private Presence(Simulation simulation, Journal journal, Mirror mirror, Intake intake) {
        this.simulation = simulation;
        this.journal = journal;
        this.mirror = mirror;
        this.intake = intake;
    }

    public static Presence start(Simulation simulation, Journal journal, Mirror mirror, Intake intake) {
        Presence presence = new Presence(simulation, journal, mirror, intake);
        if (simulation.setup.live()) {
            if (simulation.source() == Forecasts.Source.RECORDING) {
                LOG.info("SUMO is not installed, so the city's traffic is a recording that commands cannot change."
                        + " To simulate it, install SUMO (Debian: apt install sumo) and restart");
            }
            Thread.ofPlatform().name("city").daemon().start(presence::live);
        }
        return presence;
    }

    public List<Report> step() {
        return steps(1, () -> {});
    }

    /** @param tick runs before each step */
    public synchronized List<Report> steps(int count, Runnable tick) {
        if (described && !isClosed() && !mirror.kept(SHELF, HOST).equals(Optional.of(host))) {
            leave();
        }
        if (isClosed() || !journal.isWritable()) {
            return List.of();
        }
        if (!described) {
            describe();
            described = true;
        }
        Instant founded = Instant.parse(mirror.kept(SHELF, FOUNDED).orElseThrow());
        simulation.begin(new Life.Past(founded, mirror.now()::reported));
        Uplink wire = Optional.ofNullable(uplink.get()).orElseGet(this::connect);
        List<Report> reports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            tick.run();
            reports.addAll(simulation.step());
        }
        if (!reports.isEmpty()) {
            wire.report(reports);
            wire.replay(reports.stream()
                    .map(Report::device)
                    .filter(simulation::isReplayed)
                    .toList());
        }
        return reports;
    }

    /** Stores new and changed entities, and removes those left over from a different seed or size. */
    private void describe() {
        State known = mirror.now();
        List<Event> news = new ArrayList<>(List.of(new Event.Kept(SHELF, HOST, Optional.of(host))));
        String town = simulation.setup.seed() + " " + simulation.setup.sensors();
        Optional<String> before = mirror.kept(SHELF, TOWN);
        if (before.isEmpty()) {
            news.add(new Event.Kept(
                    SHELF, FOUNDED, Optional.of(simulation.clock.instant().toString())));
        }
        if (!before.equals(Optional.of(town))) {
            before.ifPresent(other -> news.addAll(leftOver(other)));
            news.add(new Event.Kept(SHELF, TOWN, Optional.of(town)));
        }
        simulation.town().stream()
                .filter(entity -> !known.entity(entity.id()).equals(Optional.of(entity)))
                .forEach(entity -> news.add(new Event.Described(entity)));
        journal.append(news);
    }

    private List<Event.Removed> leftOver(String other) {
        String[] words = other.split(" ");
        Set<String> staying = simulation.town().stream().map(Entity::id).collect(Collectors.toSet());
        return Town.entities(Long.parseLong(words[0]), Integer.parseInt(words[1])).stream()
                .map(Entity::id)
                .filter(id -> !staying.contains(id))
                .map(Event.Removed::new)
                .toList();
    }

    private Uplink connect() {
        List<String> devices = simulation.town().stream()
                .filter(Town::isDevice)
                .map(Entity::id)
                .toList();
        Uplink wire = intake.gateway(INSTALLER, "simulation", devices, simulation.clock);
        uplink.set(wire);
        wire.onOrder(simulation::order);
        return wire;
    }

    /** Steps once a second. Time lost to backpressure is not made up afterwards. */
    private void live() {
        Duration pause = SECOND;
        while (!isClosed()) {
            long began = System.nanoTime();
            try {
                step();
                pause = SECOND;
            } catch (EngineException.NoQuorum e) {
                LOG.debug("The simulated city is waiting for a quorum", e);
            } catch (RuntimeException e) {
                pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
                if (!isClosed()) {
                    LOG.warn(
                            "The simulated city has stopped: {}. Its readings are kept; restarting in {} s",
                            e.getMessage(),
                            pause.toSeconds());
                }
            }
            try {
                open.await(pause.toNanos() - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private synchronized void leave() {
        disconnect();
        simulation.end();
        described = false;
    }

    private void disconnect() {
        Optional.ofNullable(uplink.getAndSet(null)).ifPresent(Uplink::close);
    }

    private boolean isClosed() {
        return open.getCount() == 0;
    }

    /**
     * Stops without interrupting a step, which would close the files it is using. Disconnecting releases a blocked
     * step.
     */
    @Override
    public void close() {
        open.countDown();
        disconnect();
        leave();
    }
}
