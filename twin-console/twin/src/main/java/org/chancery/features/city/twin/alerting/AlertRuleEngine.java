package org.chancery.features.city.twin.alerting;

import static org.chancery.engine.api.Actor.TWIN;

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
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates alert rules while this node leads the journal. Three independent threads reload the tables, process
 * readings and reconcile alerts. No state needs to be durable: on becoming leader, after a table change, or after
 * falling behind, evaluation restarts from the active alerts and the read model.
 */
public final class AlertRuleEngine implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertRuleEngine.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(500);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ERROR_LOG_INTERVAL = Duration.ofMinutes(5);

    /** A cluster node may start before its leader has deployed the city's services. */
    private static final Duration DEPLOYMENT_GRACE = Duration.ofMinutes(2);

    /** The limit on events queued for the detector. The journal is never blocked. */
    private static final int MAX_QUEUED_EVENTS = 500_000;

    /** @param at the arrival time, so that a lagging detector does not report devices as silent */
    private record QueuedEvents(List<TwinEvent> events, Instant at) {}

    private final TwinConfig config;
    private final Engine engine;
    private final CityServices services;
    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final AlertReconciler reconciler;
    private final Instant deploymentDeadline;

    private final ExecutorService executor = Executors.newCachedThreadPool(DaemonThreads.numbered("twin-watch"));
    private final PollingLoop tableLoop = new PollingLoop();
    private final PollingLoop detectionLoop = new PollingLoop();
    private final PollingLoop reconcileLoop = new PollingLoop();
    private final AutoCloseable subscription;

    private final Queue<QueuedEvents> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedCount = new AtomicInteger();
    private final Queue<Set<RuleBreach.Key>> ended = new ConcurrentLinkedQueue<>();
    private volatile AlertRuleTables tables = AlertRuleTables.EMPTY;
    private volatile BreachDetector.Snapshot snapshot;

    /** True while the detector receives every event. */
    private volatile boolean listening;

    // Confined to the table thread
    private long lastErrorLogNanos;

    // Confined to the detection thread
    private BreachDetector detector;
    private AlertRuleTables detectorTables = AlertRuleTables.EMPTY;
    private Set<TwinEvent> backfilled = Set.of();
    private long lastSweepNanos;

    /** @param readModel the unfiltered read model, since personal devices are also checked for silence */
    public AlertRuleEngine(
            TwinConfig config, Engine engine, TwinJournal journal, TwinReadModel readModel, KnowledgeGraph graph) {
        this.config = config;
        this.engine = engine;
        this.services = CityServices.of(engine);
        this.journal = journal;
        this.readModel = readModel;
        this.deploymentDeadline = config.clock().instant().plus(DEPLOYMENT_GRACE);
        this.reconciler = new AlertReconciler(
                services.alerts(),
                journal,
                new EvidenceCollector(readModel, graph),
                config.clock(),
                executor,
                reconcileLoop::wake,
                this::isRuleRemoved);
        this.subscription = journal.subscribe(this::enqueue);
        tableLoop.start(executor, POLL_INTERVAL, this::reloadTables);
        detectionLoop.start(executor, SWEEP_INTERVAL, this::detect);
        reconcileLoop.start(executor, POLL_INTERVAL, this::reconcile);
    }

    /**
     * Returns the errors in the active tables, by decision, in English. The last valid version, if any, stays in use.
     */
    public Map<String, String> tableErrors() {
        return tables.errors();
    }

    /** Runs on every node, so that a new leader has a valid table even if the active version is broken. */
    private void reloadTables() {
        AlertRuleTables before = tables;
        tables = before.reload(
                readModel.now().domains(),
                services.cityCases()::evaluateDecision,
                config.clock().instant().isAfter(deploymentDeadline));
        if (!tables.errors().equals(before.errors())
                || System.nanoTime() - lastErrorLogNanos > ERROR_LOG_INTERVAL.toNanos()) {
            lastErrorLogNanos = System.nanoTime();
            tables.errors()
                    .forEach((decision, error) -> LOG.error(
                            "The decision {} cannot be used ({}). Until it is fixed in the workbench, its last valid"
                                    + " version applies; if this node has loaded none, its rules are not evaluated.",
                            decision,
                            error));
        }
        detectionLoop.wake();
    }

    /**
     * Returns whether an alert came from a rule table, and no domain declares its rule any more. Asks the engine, because
     * the loaded domains may be older than the alert.
     */
    private boolean isRuleRemoved(AlertService.Alert alert) {
        return AlertEvidence.find(readModel, alert.evidence())
                        .filter(evidence -> evidence.rule().equals(alert.rule()))
                        .isPresent()
                && AlertCaseType.of(CityDomains.of(services.cityCases().domainFiles())).stream()
                        .allMatch(service -> service.rule(alert.rule()).isEmpty());
    }

    private void enqueue(List<TwinEvent> events) {
        if (listening && queuedCount.get() > MAX_QUEUED_EVENTS) {
            listening = false;
            LOG.warn("Alert evaluation has fallen behind; restarting from the read model");
        }
        if (listening) {
            queuedCount.addAndGet(events.size());
            queue.add(new QueuedEvents(events, config.clock().instant()));
            detectionLoop.wake();
        }
    }

    private void detect() {
        AlertRuleTables current = tables;
        if (!journal.isWritable()) {
            stopDetector();
            return;
        }
        if (detector == null || !listening || !current.valid().equals(detectorTables.valid())) {
            restartDetector(current);
        }
        for (Set<RuleBreach.Key> keys; (keys = ended.poll()) != null; ) {
            detector.clearRecovered(keys);
        }
        Instant now = config.clock().instant();
        for (QueuedEvents next; listening && (next = poll()) != null; ) {
            Instant at = next.at();
            next.events().stream()
                    .filter(event -> !backfilled.contains(event))
                    .forEach(event -> detector.accept(event, at));
            publishSnapshot(at);
        }
        publishSnapshot(now);
    }

    private void publishSnapshot(Instant now) {
        if (System.nanoTime() - lastSweepNanos >= SWEEP_INTERVAL.toNanos()) {
            lastSweepNanos = System.nanoTime();
            detector.sweep(now);
            backfilled = queue.isEmpty() ? Set.of() : backfilled;
        }
        BreachDetector.Snapshot before = snapshot;
        snapshot = detector.snapshot(now);
        if (before == null || !before.hasSameMembers(snapshot)) {
            reconcileLoop.wake();
        }
    }

    /** Restarts detection. Listening starts before the backfill so that no event is missed; duplicates are skipped. */
    private void restartDetector(AlertRuleTables newTables) {
        stopDetector();
        if (!engine.catchUp(CATCH_UP_TIMEOUT)) { // an alert that was not resumed would be treated as ended
            throw new EngineException.NotCurrent(null);
        }
        listening = true;
        Instant now = config.clock().instant();
        BreachDetector fresh = new BreachDetector(newTables, readModel.now()::entity, config.zone(), now);
        services.alerts().listActive(TWIN, Optional.empty()).forEach(fresh::resume);
        backfilled = new HashSet<>(new WindowBackfiller(readModel).backfill(fresh, now));
        lastSweepNanos = System.nanoTime();
        detectorTables = newTables;
        detector = fresh;
        publishSnapshot(now);
    }

    private void stopDetector() {
        listening = false;
        snapshot = null;
        detector = null;
        while (poll() != null) {
            // discard: the read model has these events
        }
    }

    private QueuedEvents poll() {
        QueuedEvents next = queue.poll();
        if (next != null) {
            queuedCount.addAndGet(-next.events().size());
        }
        return next;
    }

    private void reconcile() {
        BreachDetector.Snapshot latest = snapshot;
        if (latest != null && journal.isWritable()) {
            ended.add(reconciler.reconcile(latest));
        }
    }

    /** Commits that are under way get time to end; a thread that is interrupted in the database would close it. */
    @Override
    public void close() throws Exception {
        subscription.close();
        executor.shutdown();
        List.of(tableLoop, detectionLoop, reconcileLoop).forEach(PollingLoop::wake);
        executor.awaitTermination(10, TimeUnit.SECONDS);
    }
}
