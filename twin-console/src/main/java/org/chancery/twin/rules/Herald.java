package org.chancery.twin.rules;

import static org.chancery.engine.ControlRoom.TWIN;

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
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.EngineException;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.rules.Finding.Key;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the engine's alerts with the detected breaches. It compares current state instead of tracking its own
 * actions, so the next pass, on any node, completes whatever a crash or rejection interrupted. Called from one thread.
 * Each alert's action runs on its own thread, so none waits for another's commit.
 */
final class Herald {

    private static final Logger LOG = LoggerFactory.getLogger(Herald.class);

    /** The real-time delay after a failure, and after a grouped alert has grown. */
    private static final Duration REST = Duration.ofSeconds(3);

    private static final int AT_ONCE = 6;

    /** Slots that inspections may not use, so that traffic and air alerts never wait for them. */
    private static final int KEPT_FOR_ORDERS = 2;

    private final Alerts alerts;
    private final Journal journal;
    private final Freezer freezer;
    private final InstantSource clock;
    private final Executor threads;
    private final Runnable again;

    private final Set<Key> underWay = ConcurrentHashMap.newKeySet();
    private final Map<Key, Long> resting = new ConcurrentHashMap<>();

    /** Alerts that the engine has not accepted yet, kept so that a retry does not store the evidence twice. */
    private final Map<Key, Frozen> frozen = new ConcurrentHashMap<>();

    private record Frozen(Finding finding, String evidence) {}

    /** @param again requests another pass */
    Herald(Alerts alerts, Journal journal, Freezer freezer, InstantSource clock, Executor threads, Runnable again) {
        this.alerts = alerts;
        this.journal = journal;
        this.freezer = freezer;
        this.clock = clock;
        this.threads = threads;
        this.again = again;
    }

    /** @return the recovered breaches that no longer have an active alert */
    Set<Key> pass(Lookout.Sight sight) {
        resting.values().removeIf(since -> System.nanoTime() - since > REST.toNanos());
        Set<Key> busy = new HashSet<>(underWay); // copied before the query, whose result may not include their changes
        frozen.keySet().removeIf(key -> !sight.findings().containsKey(key) && !busy.contains(key));
        busy.addAll(resting.keySet());
        Map<Key, Alert> standing = new HashMap<>();
        alerts.standing(TWIN, Optional.empty())
                .forEach(alert -> standing.put(new Key(alert.rule(), alert.subject()), alert));
        sight.findings().values().stream()
                .filter(finding -> !busy.contains(finding.key()))
                .sorted(Comparator.comparing(finding -> finding.row().priority()))
                .forEach(finding -> owed(finding, standing.get(finding.key()))
                        .ifPresent(work -> begin(finding.key(), finding.row().rule(), work)));
        standing.forEach((key, alert) -> Rule.of(key.rule())
                .filter(rule -> sight.judged().contains(rule.service()))
                .filter(rule -> !sight.findings().containsKey(key) && !busy.contains(key))
                .ifPresent(rule -> begin(
                        key,
                        rule,
                        () -> alerts.clear(TWIN, alert.id(), sight.recovered().contains(key)))));
        Set<Key> ended = new HashSet<>(sight.recovered());
        ended.removeAll(standing.keySet());
        ended.removeAll(busy);
        return ended;
    }

    /** @param alert null if no alert is active */
    private Optional<Runnable> owed(Finding finding, Alert alert) {
        if (alert == null) {
            return Optional.of(() -> openCase(finding, alerts.alert(TWIN, raise(finding))));
        }
        if (alert.members().size() < Alerts.MOST_MEMBERS && !alert.members().containsAll(finding.members())) {
            return Optional.of(() -> {
                alerts.join(TWIN, alert.id(), finding.members());
                if (finding.crowd()) {
                    resting.put(finding.key(), System.nanoTime());
                }
            });
        }
        return wantsCase(finding, alert) ? Optional.of(() -> openCase(finding, alert)) : Optional.empty();
    }

    /** Commits the evidence first, so that no alert references evidence that a node could lack. */
    private String raise(Finding finding) {
        if (!frozen.containsKey(finding.key())) {
            Event.Kept evidence = freezer.freeze(finding, clock.instant()).kept();
            journal.append(List.of(evidence));
            frozen.put(finding.key(), new Frozen(finding, evidence.key()));
        }
        String id = raise(frozen.get(finding.key()));
        frozen.remove(finding.key());
        return id;
    }

    private String raise(Frozen kept) {
        Finding finding = kept.finding();
        return alerts.raise(
                TWIN,
                new Alerts.Breach(
                        finding.key().rule(),
                        finding.key().subject(),
                        finding.members(),
                        finding.row().priority(),
                        finding.value(),
                        finding.threshold(),
                        kept.evidence(),
                        finding.row().rule().service().key(),
                        finding.caseSubject()));
    }

    private void openCase(Finding finding, Alert alert) {
        if (wantsCase(finding, alert)) {
            alerts.openCase(TWIN, alert.id(), "");
        }
    }

    /**
     * Returns whether to open a case. A jam may outlast its case and need another; an inspection ends only when it is
     * resolved or needs no action.
     */
    private boolean wantsCase(Finding finding, Alert alert) {
        boolean again = finding.row().rule().service() != Service.IOT
                && alert.nextCase()
                        .filter(from -> !clock.instant().isBefore(from))
                        .isPresent();
        return finding.opensCase() && (alert.caseNumber().isEmpty() || again) && alert.state() != Alerts.State.SILENCED;
    }

    private void begin(Key key, Rule rule, Runnable work) {
        if (underWay.size() >= (rule.service() == Service.IOT ? AT_ONCE - KEPT_FOR_ORDERS : AT_ONCE)) {
            return;
        }
        underWay.add(key);
        threads.execute(() -> {
            try {
                work.run();
            } catch (EngineException.AlreadyDone | EngineException.NotCurrent | EngineException.NoQuorum notNow) {
                resting.put(key, System.nanoTime());
                LOG.debug("Retrying an alert for rule {}", key.rule(), notNow);
            } catch (RuntimeException e) {
                resting.put(key, System.nanoTime());
                LOG.error("Failed to update an alert or case for rule {}; will retry: {}", key.rule(), e.toString());
                LOG.debug("Stack trace of the failure", e);
            } finally {
                underWay.remove(key);
                again.run();
            }
        });
    }
}
