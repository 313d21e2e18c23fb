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
 * Evaluates alert rules while this node leads the journal. Three independent threads reload the tables, process
 * readings and reconcile alerts. No state needs to be durable: on becoming leader, after a table change, or after
 * falling behind, evaluation restarts from the active alerts and the read model.
 */
public final class Watch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    private static final Duration TABLES = Duration.ofSeconds(2);
    private static final Duration SWEEP = Duration.ofMillis(500);
    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    private static final Duration COMPLAIN = Duration.ofMinutes(5);

    /** A cluster node may start before its leader has deployed the city's services. */
    private static final Duration DEPLOYING = Duration.ofMinutes(2);

    /** The limit on events queued for the detector. The journal is never blocked. */
    private static final int MOST_WAITING = 500_000;

    /** @param at the arrival time, so that a lagging detector does not report devices as silent */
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

    /** True while the detector receives every event. */
    private volatile boolean listening;

    // Confined to the table thread
    private long complained;

    // Confined to the detection thread
    private Lookout lookout;
    private Tables lookedBy = Tables.NONE;
    private Set<Event> refilled = Set.of();
    private long swept;

    /** @param mirror the unfiltered read model, since personal devices are also checked for silence */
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

    /**
     * Returns the errors in the active tables, by decision, in English. The last valid version, if any, stays in use.
     */
    public Map<String, String> troubles() {
        return tables.troubles();
    }

    /** Runs on every node, so that a new leader has a valid table even if the active version is broken. */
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

    /** Restarts detection. Listening starts before the backfill so that no event is missed; duplicates are skipped. */
    private void begin(Tables by) {
        stop();
        if (!engine.catchUp(CATCH_UP)) { // an alert that was not resumed would be treated as ended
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
            // discard: the read model has these events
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
