package org.chancery.twin.ingest;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.Actor;
import org.chancery.engine.Devices;
import org.chancery.engine.EngineException;
import org.chancery.twin.Commands;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Intake;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;
import org.chancery.twin.Uplink;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.chancery.twin.ingest.OrderBook.Wish;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ingests device messages and sends device commands on one node. A single thread takes everything that arrived during
 * the previous commit, then validates, commits and acknowledges it, so batches grow with the load.
 */
public final class Reception implements Intake, Commands, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reception.class);

    /** The interval for checking leadership, keys and the clock while idle. */
    private static final Duration TICK = Duration.ofMillis(200);

    /** The journal commits this many events atomically, even at their maximum size. */
    private static final int WHOLE = 4_000;

    private static final int LONGEST_WORD = 200;

    private final IntakeConfig config;
    private final Devices devices;
    private final Journal journal;
    private final Mirror mirror;
    private final Clock clock;
    private final Inbox inbox;
    private final Faults faults;
    private final Keyring keys;
    private final Broker broker;
    private final Queue<Wish> wishes = new ConcurrentLinkedQueue<>();
    private final AtomicLong readings = new AtomicLong();
    private final AtomicLong faulty = new AtomicLong();
    private final Thread thread =
            Thread.ofPlatform().name("twin-intake").daemon().unstarted(this::run);

    /** Null unless this node is the leader. */
    private Shift shift;

    private String lastTrouble = "";
    private volatile boolean closed;

    /**
     * @param folder the directory for the embedded broker's certificate
     * @throws IllegalStateException if the broker settings are invalid
     */
    public static Reception open(
            IntakeConfig config, Path folder, Devices devices, Journal journal, Mirror mirror, Clock clock) {
        Reception reception = new Reception(config, folder, devices, journal, mirror, clock);
        LOG.info("Receiving device messages at {}", reception.broker.address());
        reception.thread.start();
        return reception;
    }

    private Reception(IntakeConfig config, Path folder, Devices devices, Journal journal, Mirror mirror, Clock clock) {
        this.config = config;
        this.devices = devices;
        this.journal = journal;
        this.mirror = mirror;
        this.clock = clock;
        inbox = new Inbox(config.room());
        faults = new Faults(clock, System::nanoTime);
        keys = new Keyring(devices, this::hangUp);
        broker = switch (config.broker()) {
            case IntakeConfig.Embedded own ->
                new EmbeddedBroker(own, folder, new EmbeddedBroker.Parts(keys, inbox, faults, clock));
            case IntakeConfig.External other -> new ExternalBroker(other, inbox, faults, clock);
        };
    }

    @Override
    public Standing standing() {
        return new Standing(
                broker.address(), broker.isOpen(), readings.get(), inbox.waiting(), config.room(), faulty.get());
    }

    @Override
    public Uplink gateway(Actor administrator, String name, List<String> ids, Clock theirs) {
        DeviceKey login =
                new DeviceKey(devices.issue(administrator, List.of(name), "").get(name));
        Map<String, DeviceKey> issued = new HashMap<>();
        devices.issue(administrator, ids, name).forEach((id, key) -> issued.put(id, new DeviceKey(key)));
        keys.refresh();
        return new Gateway(name, broker.dial(name, login), issued, theirs);
    }

    @Override
    public Order give(String id, String caseNumber, String device, String attribute, String value, Duration patience) {
        if (attribute.length() > LONGEST_WORD || value.length() > LONGEST_WORD) {
            throw new IllegalArgumentException("a command's attribute and value are limited to 200 characters");
        }
        Wish wish = new Wish(id, caseNumber, device, attribute, value, patience, new CompletableFuture<>());
        wishes.add(wish);
        inbox.wake();
        try {
            if (closed) {
                throw new EngineException.NoQuorum(null);
            }
            return wish.end().get();
        } catch (ExecutionException e) {
            throw new EngineException.NoQuorum(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NoQuorum(e);
        }
    }

    private void run() {
        try {
            while (!closed) {
                turn();
            }
            if (shift != null) {
                commit(faults.all(), List.of());
            }
        } catch (InterruptedException | EngineException e) {
            LOG.info("Ingest stopped without committing its pending faults: {}", e.toString());
        } finally {
            closed = true;
            standDown(new EngineException.NoQuorum(null));
        }
    }

    private void turn() throws InterruptedException {
        try {
            if (journal.isWritable()) {
                work();
                lastTrouble = "";
                return;
            }
            standDown(new EngineException.NoQuorum(null));
        } catch (RuntimeException e) {
            if (!e.toString().equals(lastTrouble)) {
                lastTrouble = e.toString();
                LOG.warn(
                        "Ingest is paused; devices keep unacknowledged messages: {}",
                        lastTrouble,
                        e instanceof EngineException ? null : e);
            }
            standDown(e);
        }
        Thread.sleep(TICK);
    }

    private void work() throws InterruptedException {
        if (shift == null) {
            keys.refresh();
            shift = new Shift(keys, faults, new Reports(mirror, faults, config), new OrderBook(mirror, keys, clock));
        }
        if (!broker.isOpen()) {
            shift.reports().heldUpUntil(clock.instant());
            broker.open();
        }
        List<Parcel> parcels = inbox.take(TICK);
        Instant read = parcels.isEmpty() ? clock.instant() : parcels.getLast().arrived();
        keys.refresh();
        for (Wish wish = wishes.poll(); wish != null; wish = wishes.poll()) {
            shift.orders().take(wish);
        }
        List<Event> events = shift.read(parcels);
        events.addAll(shift.orders().news(read));
        List<Fault> due = faults.due();
        commit(due, events);
        if (hasHeldUp(due, parcels)) {
            shift.reports().heldUpUntil(clock.instant());
        }
        inbox.done();
        parcels.forEach(parcel -> parcel.acknowledge().run());
        shift.orders().committed(broker);
    }

    /**
     * Returns whether the twin has delayed devices. They wait under backpressure, and many send nothing until
     * acknowledged.
     */
    private boolean hasHeldUp(List<Fault> due, List<Parcel> parcels) {
        Instant longAgo = clock.instant().minus(config.skew().dividedBy(2));
        return due.stream().anyMatch(fault -> fault.kind() == Fault.Kind.OVERLOAD)
                || !parcels.isEmpty() && parcels.getFirst().arrived().isBefore(longAgo);
    }

    /** Commits faults first, so the journal never holds a message without the gap that precedes it. */
    private void commit(List<Fault> due, List<Event> others) {
        List<Event> events = new ArrayList<>(due);
        events.addAll(others);
        for (int from = 0, to; from < events.size(); from = to) {
            to = Math.min(events.size(), from + WHOLE);
            while (to < events.size() && areOfOneMessage(events.get(to - 1), events.get(to))) {
                to++;
            }
            List<Event> part = events.subList(from, to);
            journal.append(part);
            readings.addAndGet(part.stream().filter(Reading.class::isInstance).count());
            faulty.addAndGet(part.stream()
                    .mapToLong(event -> event instanceof Fault fault ? fault.count() : 0)
                    .sum());
        }
    }

    /**
     * Detects readings that must be committed together. After a partial commit, the rest would be dropped as a
     * duplicate.
     */
    private static boolean areOfOneMessage(Event one, Event next) {
        return one instanceof Reading first
                && next instanceof Reading second
                && first.sequence() == second.sequence()
                && first.device().equals(second.device());
    }

    private void standDown(RuntimeException why) {
        if (shift != null) {
            broker.shut();
            inbox.clear();
            shift.orders().abandon(why);
            shift = null;
        }
        for (Wish wish = wishes.poll(); wish != null; wish = wishes.poll()) {
            wish.end().completeExceptionally(why);
        }
    }

    private void hangUp(String login) {
        broker.hangUp(login);
    }

    @Override
    public void close() {
        closed = true;
        inbox.wake();
        try {
            if (!thread.join(Duration.ofSeconds(10))) {
                thread.interrupt();
                thread.join(Duration.ofSeconds(10));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        broker.close();
    }
}
