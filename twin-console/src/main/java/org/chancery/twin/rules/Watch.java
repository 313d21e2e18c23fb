package org.chancery.twin.rules;

import static org.chancery.engine.ControlRoom.TWIN;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Event;
import org.chancery.twin.Graph;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.TwinConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the city while this node leads the journal. Three threads wait for nothing but their own work: one follows the
 * tables, one the readings, one sees to the alerts. The watch keeps nothing that it could lose: on taking the lead, under a
 * new table, and when it has fallen behind, it begins anew from the alerts that stand and from the mirror.
 */
public final class Watch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    private static final Duration TABLES = Duration.ofSeconds(2);
    private static final Duration SWEEP = Duration.ofMillis(500);
    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    private static final Duration COMPLAIN = Duration.ofMinutes(5);

    /** A node of a cluster may be up before its leader has deployed the city's services. */
    private static final Duration DEPLOYING = Duration.ofMinutes(2);

    /** Events that may wait for the lookout; the journal never does. */
    private static final int MOST_WAITING = 500_000;

    /** @param at by the clock when they came, so that a lookout that lags finds nobody silent for it */
    private record News(List<Event> events, Instant at) {}

    private final TwinConfig config;
    private final Engine engine;
    private final ControlRoom room;
    private final Journal journal;
    private final Mirror mirror;
    private final Herald herald;
    private final Instant deployedBy;

    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("twin-watch-", 0).factory());
    private final Loop reading = new Loop();
    private final Loop looking = new Loop();
    private final Loop telling = new Loop();
    private final AutoCloseable following;

    private final Queue<News> news = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final Queue<Set<Finding.Key>> ended = new ConcurrentLinkedQueue<>();
    private volatile Tables tables = Tables.NONE;
    private volatile Lookout.Sight sight;

    /** Whether the lookout is told of every event. */
    private volatile boolean listening;

    // Of the thread that follows the tables
    private long complained;

    // Of the thread that follows the readings
    private Lookout lookout;
    private Tables lookedBy = Tables.NONE;
    private Set<Event> refilled = Set.of();
    private long swept;

    /** @param mirror with what personal devices report: their silence is watched too */
    public Watch(TwinConfig config, Engine engine, Journal journal, Mirror mirror, Graph graph) {
        this.config = config;
        this.engine = engine;
        this.room = engine.controlRoom();
        this.journal = journal;
        this.mirror = mirror;
        this.deployedBy = config.clock().instant().plus(DEPLOYING);
        this.herald =
                new Herald(room.alerts(), journal, new Freezer(mirror, graph), config.clock(), threads, telling::wake);
        this.following = journal.follow(this::hear);
        reading.start(threads, TABLES, this::readTables);
        looking.start(threads, SWEEP, this::look);
        telling.start(threads, TABLES, this::tell);
    }

    /** By decision, what is wrong with the version in force, in English. The last good one holds, if there was one. */
    public Map<String, String> troubles() {
        return tables.troubles();
    }

    /** On every node, so that one that takes the lead has a good table, whatever is in force by then. */
    private void readTables() {
        Tables before = tables;
        tables = before.again(room.dispatch()::decide, config.clock().instant().isAfter(deployedBy));
        if (!tables.troubles().equals(before.troubles()) || System.nanoTime() - complained > COMPLAIN.toNanos()) {
            complained = System.nanoTime();
            tables.troubles()
                    .forEach((decision, why) -> LOG.error(
                            "The decision {} cannot be used ({}). Until it is fixed in the workbench, its last valid"
                                    + " version applies; if this node has loaded none, its rules are not evaluated.",
                            decision,
                            why));
        }
        looking.wake();
    }

    private void hear(List<Event> events) {
        if (listening && waiting.get() > MOST_WAITING) {
            listening = false;
            LOG.warn("Alert evaluation has fallen behind; restarting from the read model");
        }
        if (listening) {
            waiting.addAndGet(events.size());
            news.add(new News(events, config.clock().instant()));
            looking.wake();
        }
    }

    private void look() {
        Tables current = tables;
        if (!journal.isWritable()) {
            stop();
            return;
        }
        if (lookout == null || !listening || !current.good().equals(lookedBy.good())) {
            begin(current);
        }
        for (Set<Finding.Key> keys; (keys = ended.poll()) != null; ) {
            lookout.forget(keys);
        }
        Instant now = config.clock().instant();
        for (News next; listening && (next = take()) != null; ) {
            Instant at = next.at();
            next.events().stream().filter(event -> !refilled.contains(event)).forEach(event -> lookout.see(event, at));
            show(at);
        }
        show(now);
    }

    private void show(Instant now) {
        if (System.nanoTime() - swept >= SWEEP.toNanos()) {
            swept = System.nanoTime();
            lookout.sweep(now);
            refilled = news.isEmpty() ? Set.of() : refilled;
        }
        Lookout.Sight before = sight;
        sight = lookout.sight(now);
        if (before == null || !before.isLike(sight)) {
            telling.wake();
        }
    }

    /** It listens before it reads the mirror, so that no event falls between the two; none counts twice. */
    private void begin(Tables by) {
        stop();
        if (!engine.catchUp(CATCH_UP)) { // an alert that it did not resume, it would take for ended
            throw new EngineException.NotCurrent(null);
        }
        listening = true;
        Instant now = config.clock().instant();
        Lookout fresh = new Lookout(by, mirror.now()::entity, config.zone(), now);
        room.alerts().standing(TWIN, Optional.empty()).forEach(fresh::resume);
        refilled = new HashSet<>(new Past(mirror).refill(fresh, now));
        swept = System.nanoTime();
        lookedBy = by;
        lookout = fresh;
        show(now);
    }

    private void stop() {
        listening = false;
        sight = null;
        lookout = null;
        while (take() != null) {
            // the mirror has it
        }
    }

    private News take() {
        News next = news.poll();
        if (next != null) {
            waiting.addAndGet(-next.events().size());
        }
        return next;
    }

    private void tell() {
        Lookout.Sight seen = sight;
        if (seen != null && journal.isWritable()) {
            ended.add(herald.pass(seen));
        }
    }

    /** Commits that are under way get time to end; a thread that is interrupted in the database would close it. */
    @Override
    public void close() throws Exception {
        following.close();
        threads.shutdown();
        List.of(reading, looking, telling).forEach(Loop::wake);
        threads.awaitTermination(10, TimeUnit.SECONDS);
    }
}
