package org.chancery.features.city.twin.ngsi;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The pending notifications and delivery statistics of one subscriber. At most one notification is in flight. */
final class SubscriptionOutbox {

    static final int CAPACITY = 2000;

    private static final int MAX_NOTIFICATION_LENGTH = 1024 * 1024;

    private final SequencedMap<Object, EntityNotification> pending = new LinkedHashMap<>();
    private SubscriptionStats stats = SubscriptionStats.EMPTY;
    private SubscriptionStats persisted = stats;
    private boolean inFlight;
    private Optional<Instant> lastIntervalStart = Optional.empty();

    /**
     * Queues an entity. Throttling keeps only the newest item per entity. When full, the oldest is dropped and counted.
     */
    synchronized void add(EntityNotification notification, NgsiSubscription subscription) {
        pending.put(
                subscription.throttling().isPresent() ? notification.entity().id() : new Object(), notification);
        if (pending.size() > CAPACITY) {
            pending.pollFirstEntry();
            recordDropped(1);
        }
    }

    /**
     * Takes the entities for the next notification as JSON; empty if none is due. Otherwise the caller must call
     * {@link #recordSent}.
     */
    synchronized List<Object> take(NgsiSubscription subscription, Instant now) {
        if (!subscription.isActive(now)) {
            discardPending();
        }
        List<Object> taken = new ArrayList<>();
        if (inFlight || !hasElapsed(subscription.throttling(), stats.lastNotification(), now)) {
            return taken;
        }
        for (int length = 0; length < MAX_NOTIFICATION_LENGTH && !pending.isEmpty(); ) {
            taken.add(pending.pollFirstEntry().getValue().toJson(subscription));
            length += NgsiJson.write(taken.getLast()).length();
        }
        inFlight = !taken.isEmpty();
        return taken;
    }

    /** Returns whether a periodic subscription is due, and if so starts the next interval. */
    synchronized boolean startIntervalIfDue(NgsiSubscription subscription, Instant now) {
        boolean due = subscription.interval().isPresent()
                && hasElapsed(subscription.interval(), lastIntervalStart.or(stats::lastNotification), now);
        if (due) {
            lastIntervalStart = Optional.of(now);
        }
        return due;
    }

    private static boolean hasElapsed(Optional<Duration> duration, Optional<Instant> since, Instant now) {
        return duration.isEmpty()
                || since.isEmpty()
                || !now.isBefore(since.get().plus(duration.get()));
    }

    synchronized void recordSent(Instant at, Optional<String> failure) {
        inFlight = false;
        stats = stats.withSent(at, failure);
    }

    synchronized void recordDropped(long changes) {
        stats = changes > 0 ? stats.withDropped(changes) : stats;
    }

    /** On becoming leader, continues from the previous leader's statistics, unless this node's own are newer. */
    synchronized void resume(SubscriptionStats stored, Instant now) {
        stats = (stored.count("timesSent") >= stats.count("timesSent") ? stored : stats).withInterruption(now);
    }

    /** Drops all pending items, because the subscription is inactive or another node now sends newer data. */
    synchronized void discardPending() {
        recordDropped(pending.size());
        pending.clear();
    }

    synchronized SubscriptionStats stats() {
        return stats;
    }

    /** Returns the statistics if they have changed since they were last persisted. */
    synchronized Optional<SubscriptionStats> unpersistedStats() {
        return stats.equals(persisted) ? Optional.empty() : Optional.of(stats);
    }

    synchronized void markPersisted(SubscriptionStats stored) {
        persisted = stored;
    }
}
