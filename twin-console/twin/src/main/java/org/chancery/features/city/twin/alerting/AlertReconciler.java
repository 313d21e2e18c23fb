package org.chancery.features.city.twin.alerting;

import static org.chancery.engine.api.Actor.TWIN;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.chancery.engine.api.EngineException;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.alerting.RuleBreach.Key;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the engine's alerts with the detected breaches. It compares current state instead of tracking its own
 * actions, so the next pass, on any node, completes whatever a crash or rejection interrupted. Called from one thread.
 * Each alert's action runs on its own thread, so none waits for another's commit.
 */
final class AlertReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(AlertReconciler.class);

    /** The real-time delay after a failure, and after a grouped alert has grown. */
    private static final Duration BACKOFF = Duration.ofSeconds(3);

    private static final int MAX_CONCURRENT = 6;

    /** Slots that inspections may not use, so that the alerts of declared rules never wait for them. */
    private static final int RESERVED_SLOTS = 2;

    private final AlertService alerts;
    private final TwinJournal journal;
    private final EvidenceCollector evidenceCollector;
    private final InstantSource clock;
    private final Executor executor;
    private final Runnable repeat;
    private final Predicate<Alert> isRuleRemoved;

    private final Set<Key> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<Key, Long> backingOff = new ConcurrentHashMap<>();

    /** Alerts that the engine has not accepted yet, kept so that a retry does not store the evidence twice. */
    private final Map<Key, PendingAlert> pendingAlerts = new ConcurrentHashMap<>();

    private record PendingAlert(RuleBreach breach, String evidenceHash) {}

    /**
     * @param repeat requests another pass
     * @param isRuleRemoved selects the alerts to clear because a release has removed their rule
     */
    AlertReconciler(
            AlertService alerts,
            TwinJournal journal,
            EvidenceCollector evidenceCollector,
            InstantSource clock,
            Executor executor,
            Runnable repeat,
            Predicate<Alert> isRuleRemoved) {
        this.alerts = alerts;
        this.journal = journal;
        this.evidenceCollector = evidenceCollector;
        this.clock = clock;
        this.executor = executor;
        this.repeat = repeat;
        this.isRuleRemoved = isRuleRemoved;
    }

    /** @return the recovered breaches that no longer have an active alert */
    Set<Key> reconcile(BreachDetector.Snapshot snapshot) {
        backingOff.values().removeIf(since -> System.nanoTime() - since > BACKOFF.toNanos());
        Set<Key> busy = new HashSet<>(inFlight); // copied before the query, whose result may not include their changes
        pendingAlerts.keySet().removeIf(key -> !snapshot.breaches().containsKey(key) && !busy.contains(key));
        busy.addAll(backingOff.keySet());
        Map<Key, Alert> active = new HashMap<>();
        alerts.listActive(TWIN, Optional.empty())
                .forEach(alert -> active.put(new Key(alert.rule(), alert.subject()), alert));
        snapshot.breaches().values().stream()
                .filter(breach -> !busy.contains(breach.key()))
                .sorted(Comparator.comparing(breach -> breach.config().priority()))
                .forEach(breach -> nextAction(breach, active.get(breach.key()))
                        .ifPresent(action ->
                                submit(breach.key(), breach.config().rule().isAboutDevice(), action)));
        active.forEach((key, alert) -> {
            AlertRule rule = snapshot.evaluatedRules().get(key.rule());
            if (!snapshot.breaches().containsKey(key)
                    && !busy.contains(key)
                    && (rule != null || isRuleRemoved.test(alert))) {
                submit(
                        key,
                        rule == null || rule.isAboutDevice(),
                        () -> alerts.clear(
                                TWIN, alert.id(), snapshot.recovered().contains(key)));
            }
        });
        Set<Key> ended = new HashSet<>(snapshot.recovered());
        ended.removeAll(active.keySet());
        ended.removeAll(busy);
        return ended;
    }

    /** @param alert null if no alert is active */
    private Optional<Runnable> nextAction(RuleBreach breach, Alert alert) {
        if (alert == null) {
            return Optional.of(() -> openCase(breach, alerts.get(TWIN, raise(breach))));
        }
        if (alert.members().size() < AlertService.MAX_MEMBERS
                && !alert.members().containsAll(breach.members())) {
            return Optional.of(() -> {
                alerts.addMembers(TWIN, alert.id(), breach.members());
                if (breach.grouped()) {
                    backingOff.put(breach.key(), System.nanoTime());
                }
            });
        }
        return needsCase(breach, alert) ? Optional.of(() -> openCase(breach, alert)) : Optional.empty();
    }

    /** Commits the evidence first, so that no alert references evidence that a node could lack. */
    private String raise(RuleBreach breach) {
        if (!pendingAlerts.containsKey(breach.key())) {
            TwinEvent.DocumentStored evidence =
                    evidenceCollector.collect(breach, clock.instant()).toEvent();
            journal.append(List.of(evidence));
            pendingAlerts.put(breach.key(), new PendingAlert(breach, evidence.key()));
        }
        String id = raise(pendingAlerts.get(breach.key()));
        pendingAlerts.remove(breach.key());
        return id;
    }

    private String raise(PendingAlert pending) {
        RuleBreach breach = pending.breach();
        return alerts.raise(
                TWIN,
                new AlertService.Breach(
                        breach.key().rule(),
                        breach.key().subject(),
                        breach.members(),
                        breach.config().priority(),
                        breach.value(),
                        breach.threshold(),
                        pending.evidenceHash(),
                        breach.config().rule().service(),
                        breach.caseSubject()));
    }

    private void openCase(RuleBreach breach, Alert alert) {
        if (needsCase(breach, alert)) {
            alerts.openCase(TWIN, alert.id(), "");
        }
    }

    /**
     * Returns whether to open a case. A jam may outlast its case and need another; an inspection ends only when it is
     * resolved or needs no action.
     */
    private boolean needsCase(RuleBreach breach, Alert alert) {
        boolean repeat = !breach.config().rule().isAboutDevice()
                && alert.nextCase()
                        .filter(from -> !clock.instant().isBefore(from))
                        .isPresent();
        return breach.opensCase()
                && (alert.caseNumber().isEmpty() || repeat)
                && (alert.state() != AlertService.State.SILENCED || alert.priority() == 1);
    }

    private void submit(Key key, boolean canWait, Runnable action) {
        if (inFlight.size() >= (canWait ? MAX_CONCURRENT - RESERVED_SLOTS : MAX_CONCURRENT)) {
            return;
        }
        inFlight.add(key);
        executor.execute(() -> {
            try {
                action.run();
            } catch (EngineException.AlreadyDone | EngineException.NotCurrent | EngineException.NoQuorum notNow) {
                backingOff.put(key, System.nanoTime());
                LOG.debug("Retrying an alert for rule {}", key.rule(), notNow);
            } catch (RuntimeException e) {
                backingOff.put(key, System.nanoTime());
                LOG.error("Failed to update an alert or case for rule {}; will retry: {}", key.rule(), e.toString());
                LOG.debug("Stack trace of the failure", e);
            } finally {
                inFlight.remove(key);
                repeat.run();
            }
        });
    }
}
