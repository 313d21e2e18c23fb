package org.chancery.features.city.twin.ngsi;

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
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies subscribers from the leader (5.8.6). The journal's thread only queues changes, and a dedicated thread routes
 * them to outboxes. Each notification is sent on a virtual thread, so a slow receiver does not delay others.
 */
final class SubscriptionDispatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionDispatcher.class);
    private static final int QUEUE_CAPACITY = 50_000;
    private static final int BATCH_SIZE = 500;

    /** The interval for checking the clock and leadership. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The minimum interval between writes of statistics to the journal. It limits load, so it uses system time. */
    private static final Duration PERSIST_INTERVAL = Duration.ofSeconds(2);

    private record Subscriber(NgsiSubscription subscription, SubscriptionOutbox outbox) {}

    /** @param subscribers the subscribers at the time of the change */
    private record QueuedChange(EntityChange change, Map<String, Subscriber> subscribers) {}

    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final EntityWriter writer;
    private final NgsiNotificationSender sender;
    private final Clock clock;
    private final EntityChangeTracker changes;
    private final BlockingQueue<QueuedChange> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final Thread thread = DaemonThreads.named("ngsi-notifier").unstarted(this::run);
    private final AutoCloseable journalListener;

    private volatile Map<String, Subscriber> subscribers = Map.of();
    private volatile boolean leading;
    private volatile boolean closed;
    private long lastPersistNanos = System.nanoTime() - PERSIST_INTERVAL.toNanos();

    /** @param readModel a read model without the readings of personal devices */
    SubscriptionDispatcher(
            TwinJournal journal,
            TwinReadModel readModel,
            EntityWriter writer,
            NgsiNotificationSender sender,
            Clock clock) {
        this.journal = journal;
        this.readModel = readModel;
        this.writer = writer;
        this.sender = sender;
        this.clock = clock;
        changes = new EntityChangeTracker(readModel);
        journalListener = journal.subscribe(this::onEvents);
        synchronized (changes) {
            changes.loadEntities();
            readModel
                    .documents(NgsiSubscription.COLLECTION)
                    .forEach((id, text) -> updateSubscriber(id, Optional.of(text)));
        }
        checkLeadership();
        thread.start();
    }

    /** Returns live statistics on the leader, and the persisted ones elsewhere. */
    SubscriptionStats stats(String id) {
        return leading && subscribers.get(id) instanceof Subscriber subscriber
                ? subscriber.outbox().stats()
                : storedStats(id);
    }

    private SubscriptionStats storedStats(String id) {
        return SubscriptionStats.parse(readModel.document(SubscriptionStats.COLLECTION, id));
    }

    private void onEvents(List<TwinEvent> events) {
        Consumer<EntityChange> sink = !subscribers.isEmpty() && !journal.isWritable() ? change -> {} : this::enqueue;
        synchronized (changes) {
            for (TwinEvent event : events) {
                if (!subscribers.isEmpty()
                        || event instanceof TwinEvent.EntityUpserted
                        || event instanceof TwinEvent.EntityRemoved) {
                    changes.accept(event).forEach(sink);
                }
                if (event instanceof TwinEvent.DocumentStored document
                        && document.collection().equals(NgsiSubscription.COLLECTION)) {
                    updateSubscriber(document.key(), document.text());
                }
            }
            changes.flush().forEach(sink);
        }
        if (!queue.isEmpty()) {
            LockSupport.unpark(thread);
        }
    }

    private void updateSubscriber(String id, Optional<String> text) {
        Map<String, Subscriber> next = new HashMap<>(subscribers);
        SubscriptionOutbox outbox = next.remove(id) instanceof Subscriber old ? old.outbox() : new SubscriptionOutbox();
        text.ifPresent(
                json -> next.put(id, new Subscriber(NgsiSubscription.of(NgsiSubscription.Stored.parse(json)), outbox)));
        subscribers = Map.copyOf(next);
    }

    private void enqueue(EntityChange change) {
        if (!subscribers.isEmpty() && !queue.offer(new QueuedChange(change, subscribers))) {
            subscribers
                    .values()
                    .forEach(subscriber ->
                            subscriber.outbox().recordDropped(1)); // no time to work out which subscribers are affected
        }
    }

    private void run() {
        while (!closed) {
            try {
                checkLeadership();
                for (int i = 0; i < BATCH_SIZE && queue.poll() instanceof QueuedChange next; i++) {
                    route(next);
                }
                if (leading) {
                    subscribers.values().forEach(this::sendDue);
                    persistStats();
                }
            } catch (NgsiException | EngineException e) {
                LOG.debug("Subscription statistics will be persisted later: {}", e.getMessage());
            } catch (RuntimeException e) {
                LOG.error("Failed to notify subscribers of a change", e);
                subscribers.values().forEach(subscriber -> subscriber.outbox().recordDropped(1));
            }
            if (queue.isEmpty()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private void checkLeadership() {
        Map<String, Subscriber> inherited = subscribers;
        boolean leads = journal.isWritable();
        if (leads && !leading) {
            inherited.forEach((id, subscriber) -> subscriber.outbox().resume(storedStats(id), clock.instant()));
        } else if (!leads) {
            inherited.values().forEach(subscriber -> subscriber.outbox().discardPending());
        }
        leading = leads;
    }

    private void route(QueuedChange queued) {
        EntityChange change = queued.change();
        Instant now = clock.instant();
        List<Subscriber> matching = queued.subscribers().values().stream()
                .filter(subscriber -> subscriber.subscription().interval().isEmpty()
                        && subscriber.subscription().isActive(now)
                        && subscriber.subscription().selection().selects(change.entity())
                        && change.triggers(subscriber.subscription()))
                .toList();
        if (!matching.isEmpty()) {
            EntityNotification notification = new EntityNotification(
                    NgsiEntityView.of(change.entity(), readModel.now(), change.events()), Optional.of(change), now);
            matching.forEach(subscriber -> offer(subscriber, notification));
        }
    }

    private static void offer(Subscriber subscriber, EntityNotification notification) {
        if (subscriber.subscription().selection().matches(notification.entity())) {
            subscriber.outbox().add(notification, subscriber.subscription());
        }
    }

    private void sendDue(Subscriber subscriber) {
        NgsiSubscription subscription = subscriber.subscription();
        Instant now = clock.instant();
        if (subscription.isActive(now) && subscriber.outbox().startIntervalIfDue(subscription, now)) {
            CityState state = readModel.now();
            for (CityEntity entity : state.entities()) {
                if (subscription.selection().selects(entity)) {
                    offer(subscriber, new EntityNotification(NgsiEntityView.of(entity, state), Optional.empty(), now));
                }
            }
        }
        List<Object> data = subscriber.outbox().take(subscription, now);
        if (!data.isEmpty()) {
            Thread.startVirtualThread(() -> {
                subscriber.outbox().recordSent(now, sender.send(subscription, data, now));
                LockSupport.unpark(thread);
            });
        }
    }

    /** Persists statistics under the write lock, so that they cannot outlive their subscription. */
    private void persistStats() {
        if (System.nanoTime() - lastPersistNanos < PERSIST_INTERVAL.toNanos()
                || subscribers.values().stream()
                        .allMatch(subscriber ->
                                subscriber.outbox().unpersistedStats().isEmpty())) {
            return;
        }
        lastPersistNanos = System.nanoTime();
        Map<SubscriptionOutbox, SubscriptionStats> written = new HashMap<>();
        writer.append(() -> subscribers.entrySet().stream()
                .filter(subscriber -> readModel
                        .document(NgsiSubscription.COLLECTION, subscriber.getKey())
                        .isPresent())
                .<TwinEvent>flatMap(subscriber -> subscriber.getValue().outbox().unpersistedStats().stream()
                        .map(stats -> {
                            written.put(subscriber.getValue().outbox(), stats);
                            return new TwinEvent.DocumentStored(
                                    SubscriptionStats.COLLECTION,
                                    subscriber.getKey(),
                                    Optional.of(NgsiJson.write(stats.json())));
                        }))
                .toList());
        written.forEach(SubscriptionOutbox::markPersisted);
    }

    @Override
    public void close() throws Exception {
        journalListener.close();
        closed = true;
        LockSupport.unpark(thread);
        thread.join(PERSIST_INTERVAL);
    }
}
