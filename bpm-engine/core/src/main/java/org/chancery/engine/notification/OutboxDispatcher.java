package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationChannel.Envelope;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.DeliveryStatus;
import org.chancery.engine.notification.NotificationOutboxRepository.Item;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task that sends the outbox's notifications through one channel, on its own thread. Each batch writes two
 * records: one claims the notifications exclusively, and one stores the outcomes.
 */
public final class OutboxDispatcher implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxDispatcher.class);

    /**
     * Notifications sent in parallel, and so the most that a leader crash can leave unconfirmed. With fewer, a server
     * that takes a second for each would need more than a minute for 500.
     */
    private static final int BATCH_SIZE = 16;

    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(10);
    private static final Duration MAX_BACKOFF = Duration.ofHours(1);

    /** About one day, with this backoff. */
    private static final int MAX_ATTEMPTS = 33;

    private final NotificationChannel channel;
    private final TransactionRunner transactions;
    private final ModelService models;
    private final SubjectKeyStore keys;
    private final InstantSource clock;
    private final AtomicBoolean running = new AtomicBoolean();

    /** Unrecorded outcomes of the last batch. Accessed only by the thread that holds {@link #running}. */
    private final Map<Item, Outcome> outcomes = new HashMap<>();

    private String claimId = "";

    public OutboxDispatcher(
            NotificationChannel channel,
            TransactionRunner transactions,
            ModelService models,
            SubjectKeyStore keys,
            InstantSource clock) {
        this.channel = channel;
        this.transactions = transactions;
        this.models = models;
        this.keys = keys;
        this.clock = clock;
    }

    /** Starts dispatching in the background and returns immediately. */
    @Override
    public void run() {
        if (running.compareAndSet(false, true)) {
            DaemonThreads.named("outbox-" + channel.name()).start(this::drain);
        }
    }

    private void drain() {
        try {
            boolean more;
            do {
                recordOutcomes();
                more = sendBatch();
            } while (more);
            recordOutcomes();
        } catch (EngineException e) {
            LOG.info("Notifications for channel {} are delayed: {}", channel.name(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("Notifications for channel {} are delayed and will be retried", channel.name(), e);
        } finally {
            running.set(false);
        }
    }

    /** @return whether to continue immediately; an unavailable channel is not retried until the next run */
    private boolean sendBatch() {
        claimId = UUID.randomUUID().toString();
        Map<Item, Envelope> messages = transactions.run(this::claimBatch);
        Map<Item, CompletableFuture<Outcome>> sending = new HashMap<>();
        messages.forEach((item, message) ->
                sending.put(item, CompletableFuture.supplyAsync(() -> send(message), Thread.ofVirtual()::start)));
        sending.forEach((item, outcome) -> outcomes.put(item, outcome.join()));
        return outcomes.containsValue(Outcome.SENT) || outcomes.containsValue(Outcome.REFUSED);
    }

    private Map<Item, Envelope> claimBatch(Connection connection) {
        NotificationOutboxRepository outbox = new NotificationOutboxRepository(connection);
        List<Item> due = outbox.findDue(channel.name(), clock.instant(), BATCH_SIZE);
        Map<Item, Envelope> messages = new HashMap<>();
        for (Item item : due) {
            boolean subscribed = isSubscribed(connection, item);
            if (subscribed) {
                buildMessage(connection, item).ifPresent(found -> messages.put(item, found));
            }
            outbox.claim(item, claimId);
            // If the outcome of this commit is unknown, nothing is sent and this default is recorded.
            outcomes.put(item, subscribed ? Outcome.RETRY_LATER : Outcome.REFUSED);
        }
        if (!due.isEmpty()) {
            CaseEventRecorder.annotate(
                    connection, transition("notifications-taken").with("count", due.size()));
        }
        return messages;
    }

    /** Returns {@code false} if the address was removed or erased. A missing key may just be unavailable. */
    private boolean isSubscribed(Connection connection, Item item) {
        CaseEntity file =
                new CaseRepository(connection).findByNumber(item.caseNumber()).orElseThrow();
        String recipient = new NotificationRepository(connection).findRecipient(item.caseNumber(), item.number());
        ContactRepository contacts = new ContactRepository(connection);
        return contacts.isWanted(contacts.findAddressee(file, recipient), channel.name())
                && !keys.isErased(recipient)
                && new PartyRepository(connection)
                        .findSubjectId(file, recipient)
                        .filter(keys::isErased)
                        .isEmpty();
    }

    /** Builds the message; empty if no address can be decrypted. */
    private Optional<Envelope> buildMessage(Connection connection, Item item) {
        CaseNotification notification = new NotificationRepository(connection).get(item.caseNumber(), item.number());
        String recipient = new NotificationRepository(connection).findRecipient(item.caseNumber(), item.number());
        CaseEntity file =
                new CaseRepository(connection).findSummary(item.caseNumber()).orElseThrow();
        ContactRepository contacts = new ContactRepository(connection);
        return contacts.findByApplicant(contacts.findAddressee(file, recipient), keys).stream()
                .filter(contact -> contact.channel().equals(channel.name()))
                .findFirst()
                .map(to -> new Envelope(to, notification, findTexts(notification, to.languages())));
    }

    private Map<String, Map<String, String>> findTexts(CaseNotification notification, List<String> languages) {
        return languages.stream()
                .collect(Collectors.toMap(tag -> tag, tag -> notification.modelTexts(id -> models.texts(id, tag))));
    }

    private Outcome send(Envelope message) {
        try {
            return Objects.requireNonNull(channel.send(message));
        } catch (RuntimeException | LinkageError e) { // its message may quote the address
            LOG.error(
                    "Channel {} failed with {}; the notification will not be retried",
                    channel.name(),
                    e.getClass().getName());
            return Outcome.UNKNOWN;
        }
    }

    private void recordOutcomes() {
        if (!outcomes.isEmpty()) {
            transactions.run(this::recordOutcomes);
            outcomes.clear();
        }
    }

    private Map<String, Integer> recordOutcomes(Connection connection) {
        NotificationOutboxRepository outbox = new NotificationOutboxRepository(connection);
        Map<String, Integer> counts = new TreeMap<>();
        outcomes.forEach((item, outcome) -> {
            if (outbox.isClaimed(item, claimId)) {
                DeliveryStatus state = nextState(item, outcome);
                if (state == DeliveryStatus.WAITING) {
                    outbox.scheduleRetry(item, clock.instant().plus(backoff(item.attempts())));
                } else {
                    outbox.complete(item, state);
                }
                counts.merge(state.name(), 1, Integer::sum);
            }
        });
        if (!counts.isEmpty()) {
            CaseEventRecorder.annotate(
                    connection, transition("notifications-settled").with("counts", counts));
        }
        return counts;
    }

    private static DeliveryStatus nextState(Item item, Outcome outcome) {
        return switch (outcome) {
            case SENT -> DeliveryStatus.SENT;
            case RETRY_LATER -> item.attempts() + 1 < MAX_ATTEMPTS ? DeliveryStatus.WAITING : DeliveryStatus.NOT_SENT;
            case REFUSED -> DeliveryStatus.NOT_SENT;
            case UNKNOWN -> DeliveryStatus.UNCONFIRMED;
        };
    }

    private static Duration backoff(int attemptsBefore) {
        Duration doubled = INITIAL_BACKOFF.multipliedBy(1L << attemptsBefore);
        return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
    }

    private BusinessTransition transition(String type) {
        return new BusinessTransition(type, clock.instant()).with("channel", channel.name());
    }
}
