package org.chancery.twin.ngsi;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.chancery.engine.EngineException;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies subscribers from the leader (5.8.6). The journal's thread only queues changes, and a dedicated thread routes
 * them to outboxes. Each notification is sent on a virtual thread, so a slow receiver does not delay others.
 */
final class Notifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final int ROOM = 50_000;
    private static final int AT_A_TIME = 500;

    /** The interval for checking the clock and leadership. */
    private static final Duration GLANCE = Duration.ofMillis(100);

    /** The minimum interval between writes of statistics to the journal. It limits load, so it uses system time. */
    private static final Duration KEEPING = Duration.ofSeconds(2);

    private record Watch(Subscription subscription, Outbox outbox) {}

    /** @param watches the subscribers at the time of the change */
    private record Queued(Change change, Map<String, Watch> watches) {}

    private final Journal journal;
    private final Mirror mirror;
    private final Scribe scribe;
    private final Courier courier;
    private final Clock clock;
    private final Changes changes;
    private final BlockingQueue<Queued> queue = new ArrayBlockingQueue<>(ROOM);
    private final Thread sorter =
            Thread.ofPlatform().name("ngsi-notifier").daemon().unstarted(this::run);
    private final AutoCloseable following;

    private volatile Map<String, Watch> watches = Map.of();
    private volatile boolean leading;
    private volatile boolean closed;
    private long lastKept = System.nanoTime() - KEEPING.toNanos();

    /** @param mirror a read model without the readings of personal devices */
    Notifier(Journal journal, Mirror mirror, Scribe scribe, Courier courier, Clock clock) {
        this.journal = journal;
        this.mirror = mirror;
        this.scribe = scribe;
        this.courier = courier;
        this.clock = clock;
        changes = new Changes(mirror);
        following = journal.follow(this::follow);
        synchronized (changes) {
            changes.remember();
            mirror.kept(Subscription.SHELF).forEach((id, text) -> watch(id, Optional.of(text)));
        }
        noteWhoLeads();
        sorter.start();
    }

    /** Returns live statistics on the leader, and the persisted ones elsewhere. */
    Tally tally(String id) {
        return leading && watches.get(id) instanceof Watch watch
                ? watch.outbox().tally()
                : shelved(id);
    }

    private Tally shelved(String id) {
        return Tally.read(mirror.kept(Tally.SHELF, id));
    }

    private void follow(List<Event> events) {
        Consumer<Change> told = !watches.isEmpty() && !journal.isWritable() ? change -> {} : this::queue;
        synchronized (changes) {
            for (Event event : events) {
                if (!watches.isEmpty() || event instanceof Event.Described || event instanceof Event.Removed) {
                    changes.after(event).forEach(told);
                }
                if (event instanceof Event.Kept kept && kept.shelf().equals(Subscription.SHELF)) {
                    watch(kept.key(), kept.text());
                }
            }
            changes.rest().forEach(told);
        }
        if (!queue.isEmpty()) {
            LockSupport.unpark(sorter);
        }
    }

    private void watch(String id, Optional<String> text) {
        Map<String, Watch> next = new HashMap<>(watches);
        Outbox outbox = next.remove(id) instanceof Watch old ? old.outbox() : new Outbox();
        text.ifPresent(json -> next.put(id, new Watch(Subscription.of(Subscription.Stored.read(json)), outbox)));
        watches = Map.copyOf(next);
    }

    private void queue(Change change) {
        if (!watches.isEmpty() && !queue.offer(new Queued(change, watches))) {
            watches.values().forEach(watch -> watch.outbox().dropped(1)); // no time to work out which subscribers are affected
        }
    }

    private void run() {
        while (!closed) {
            try {
                noteWhoLeads();
                for (int i = 0; i < AT_A_TIME && queue.poll() instanceof Queued next; i++) {
                    sort(next);
                }
                if (leading) {
                    watches.values().forEach(this::serve);
                    keepTallies();
                }
            } catch (Problem | EngineException e) {
                LOG.debug("Subscription statistics will be persisted later: {}", e.getMessage());
            } catch (RuntimeException e) {
                LOG.error("Failed to notify subscribers of a change", e);
                watches.values().forEach(watch -> watch.outbox().dropped(1));
            }
            if (queue.isEmpty()) {
                LockSupport.parkNanos(GLANCE.toNanos());
            }
        }
    }

    private void noteWhoLeads() {
        Map<String, Watch> inherited = watches;
        boolean leads = journal.isWritable();
        if (leads && !leading) {
            inherited.forEach((id, watch) -> watch.outbox().resume(shelved(id), clock.instant()));
        } else if (!leads) {
            inherited.values().forEach(watch -> watch.outbox().abandon());
        }
        leading = leads;
    }

    private void sort(Queued queued) {
        Change change = queued.change();
        Instant now = clock.instant();
        List<Watch> concerned = queued.watches().values().stream()
                .filter(watch -> watch.subscription().interval().isEmpty()
                        && watch.subscription().isActive(now)
                        && watch.subscription().selection().names(change.entity())
                        && change.triggers(watch.subscription()))
                .toList();
        if (!concerned.isEmpty()) {
            Notice notice =
                    new Notice(Portrait.of(change.entity(), mirror.now(), change.news()), Optional.of(change), now);
            concerned.forEach(watch -> offer(watch, notice));
        }
    }

    private static void offer(Watch watch, Notice notice) {
        if (watch.subscription().selection().holdsOf(notice.portrait())) {
            watch.outbox().add(notice, watch.subscription());
        }
    }

    private void serve(Watch watch) {
        Subscription subscription = watch.subscription();
        Instant now = clock.instant();
        if (subscription.isActive(now) && watch.outbox().beginsRound(subscription, now)) {
            State state = mirror.now();
            for (Entity entity : state.entities()) {
                if (subscription.selection().names(entity)) {
                    offer(watch, new Notice(Portrait.of(entity, state), Optional.empty(), now));
                }
            }
        }
        List<Object> data = watch.outbox().take(subscription, now);
        if (!data.isEmpty()) {
            Thread.startVirtualThread(() -> {
                watch.outbox().sent(now, courier.deliver(subscription, data, now));
                LockSupport.unpark(sorter);
            });
        }
    }

    /** Persists statistics under the write lock, so that they cannot outlive their subscription. */
    private void keepTallies() {
        if (System.nanoTime() - lastKept < KEEPING.toNanos()
                || watches.values().stream()
                        .allMatch(watch -> watch.outbox().unkept().isEmpty())) {
            return;
        }
        lastKept = System.nanoTime();
        Map<Outbox, Tally> written = new HashMap<>();
        scribe.append(() -> watches.entrySet().stream()
                .filter(watch -> mirror.kept(Subscription.SHELF, watch.getKey()).isPresent())
                .<Event>flatMap(watch -> watch.getValue().outbox().unkept().stream()
                        .map(tally -> {
                            written.put(watch.getValue().outbox(), tally);
                            return new Event.Kept(Tally.SHELF, watch.getKey(), Optional.of(Json.write(tally.json())));
                        }))
                .toList());
        written.forEach(Outbox::kept);
    }

    @Override
    public void close() throws Exception {
        following.close();
        closed = true;
        LockSupport.unpark(sorter);
        sorter.join(KEEPING);
    }
}
