package org.chancery.twin.ngsi;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The pending notifications and delivery statistics of one subscriber. At most one notification is in flight. */
final class Outbox {

    static final int ROOM = 2000;

    private static final int MOST_CHARACTERS = 1024 * 1024;

    private final SequencedMap<Object, Notice> waiting = new LinkedHashMap<>();
    private Tally tally = Tally.BLANK;
    private Tally kept = tally;
    private boolean underWay;
    private Optional<Instant> lastRound = Optional.empty();

    /**
     * Queues an entity. Throttling keeps only the newest item per entity. When full, the oldest is dropped and counted.
     */
    synchronized void add(Notice notice, Subscription subscription) {
        waiting.put(subscription.throttling().isPresent() ? notice.portrait().id() : new Object(), notice);
        if (waiting.size() > ROOM) {
            waiting.pollFirstEntry();
            dropped(1);
        }
    }

    /**
     * Takes the entities for the next notification as JSON; empty if none is due. Otherwise the caller must call
     * {@link #sent}.
     */
    synchronized List<Object> take(Subscription subscription, Instant now) {
        if (!subscription.isActive(now)) {
            abandon();
        }
        List<Object> taken = new ArrayList<>();
        if (underWay || !hasPassed(subscription.throttling(), tally.lastNotification(), now)) {
            return taken;
        }
        for (int length = 0; length < MOST_CHARACTERS && !waiting.isEmpty(); ) {
            taken.add(waiting.pollFirstEntry().getValue().json(subscription));
            length += Json.write(taken.getLast()).length();
        }
        underWay = !taken.isEmpty();
        return taken;
    }

    /** Returns whether a periodic subscription is due, and if so starts the next interval. */
    synchronized boolean beginsRound(Subscription subscription, Instant now) {
        boolean due = subscription.interval().isPresent()
                && hasPassed(subscription.interval(), lastRound.or(tally::lastNotification), now);
        if (due) {
            lastRound = Optional.of(now);
        }
        return due;
    }

    private static boolean hasPassed(Optional<Duration> span, Optional<Instant> since, Instant now) {
        return span.isEmpty() || since.isEmpty() || !now.isBefore(since.get().plus(span.get()));
    }

    synchronized void sent(Instant at, Optional<String> failure) {
        underWay = false;
        tally = tally.sent(at, failure);
    }

    synchronized void dropped(long changes) {
        tally = changes > 0 ? tally.dropped(changes) : tally;
    }

    /** On becoming leader, continues from the previous leader's statistics, unless this node's own are newer. */
    synchronized void resume(Tally shelved, Instant now) {
        tally = (shelved.count("timesSent") >= tally.count("timesSent") ? shelved : tally).interrupted(now);
    }

    /** Drops all pending items, because the subscription is inactive or another node now sends newer data. */
    synchronized void abandon() {
        dropped(waiting.size());
        waiting.clear();
    }

    synchronized Tally tally() {
        return tally;
    }

    /** Returns the statistics if they have changed since they were last persisted. */
    synchronized Optional<Tally> unkept() {
        return tally.equals(kept) ? Optional.empty() : Optional.of(tally);
    }

    synchronized void kept(Tally shelved) {
        kept = shelved;
    }
}
