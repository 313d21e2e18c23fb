package org.chancery.engine.notice;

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
import org.chancery.engine.EngineException;
import org.chancery.engine.Models;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.NoticeChannel.Letter;
import org.chancery.engine.NoticeChannel.Outcome;
import org.chancery.engine.Notices.Delivery;
import org.chancery.engine.Notices.Notice;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.notice.Outbox.Item;
import org.chancery.ledger.PersonKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task that sends the outbox's notifications through one channel, on its own thread. Each batch writes two
 * records: one claims the notifications exclusively, and one stores the outcomes.
 */
public final class Courier implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

    /**
     * Notifications sent in parallel, and so the most that a leader crash can leave unconfirmed. With fewer, a server
     * that takes a second for each would need more than a minute for 500.
     */
    private static final int A_TRIP = 16;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** About one day, with this backoff. */
    private static final int ATTEMPTS = 33;

    private final NoticeChannel channel;
    private final Transactions transactions;
    private final Models models;
    private final PersonKeys keys;
    private final InstantSource clock;
    private final AtomicBoolean away = new AtomicBoolean();

    /** Unrecorded outcomes of the last batch. Accessed only by the thread that holds {@link #away}. */
    private final Map<Item, Outcome> outcomes = new HashMap<>();

    private String claim = "";

    public Courier(
            NoticeChannel channel, Transactions transactions, Models models, PersonKeys keys, InstantSource clock) {
        this.channel = channel;
        this.transactions = transactions;
        this.models = models;
        this.keys = keys;
        this.clock = clock;
    }

    /** Starts dispatching in the background and returns immediately. */
    @Override
    public void run() {
        if (away.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("courier-" + channel.name()).start(this::trips);
        }
    }

    private void trips() {
        try {
            boolean more;
            do {
                settle();
                more = trip();
            } while (more);
            settle();
        } catch (EngineException e) {
            LOG.info("Notifications for channel {} are delayed: {}", channel.name(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("Notifications for channel {} are delayed and will be retried", channel.name(), e);
        } finally {
            away.set(false);
        }
    }

    /** @return whether to continue immediately; an unavailable channel is not retried until the next run */
    private boolean trip() {
        claim = UUID.randomUUID().toString();
        Map<Item, Letter> letters = transactions.run(this::take);
        Map<Item, CompletableFuture<Outcome>> sending = new HashMap<>();
        letters.forEach((item, letter) ->
                sending.put(item, CompletableFuture.supplyAsync(() -> send(letter), Thread.ofVirtual()::start)));
        sending.forEach((item, outcome) -> outcomes.put(item, outcome.join()));
        return outcomes.containsValue(Outcome.SENT) || outcomes.containsValue(Outcome.REFUSED);
    }

    private Map<Item, Letter> take(Connection connection) {
        Outbox outbox = new Outbox(connection);
        List<Item> due = outbox.due(channel.name(), clock.instant(), A_TRIP);
        Map<Item, Letter> letters = new HashMap<>();
        for (Item item : due) {
            Optional<Letter> letter = letter(connection, item);
            letter.ifPresent(found -> letters.put(item, found));
            outbox.claim(item, claim);
            // If the outcome of this commit is unknown, nothing is sent and this default is recorded.
            outcomes.put(item, isWanted(connection, item) ? Outcome.NOT_NOW : Outcome.REFUSED);
        }
        if (!due.isEmpty()) {
            CaseTransitions.annotate(connection, transition("notices-taken").with("count", due.size()));
        }
        return letters;
    }

    /** Returns {@code false} if the address was removed or erased. A missing key may just be unavailable. */
    private boolean isWanted(Connection connection, Item item) {
        CaseFile file = new CaseTable(connection).byNumber(item.caseNumber()).orElseThrow();
        List<String> channels = new ContactTable(connection).channels(file.applicant());
        return channels.contains(channel.name()) && !keys.erased(file.applicant());
    }

    /** Builds the message; empty if no address can be decrypted. */
    private Optional<Letter> letter(Connection connection, Item item) {
        Notice notice = new NoticeTable(connection).one(item.caseNumber(), item.number());
        CaseFile file = new CaseTable(connection).byNumber(item.caseNumber()).orElseThrow();
        return new ContactTable(connection)
                .of(file.applicant(), keys).stream()
                        .filter(contact -> contact.channel().equals(channel.name()))
                        .findFirst()
                        .map(to -> new Letter(to, notice, models.texts(notice.definitionId(), to.language())));
    }

    private Outcome send(Letter letter) {
        try {
            return Objects.requireNonNull(channel.send(letter));
        } catch (RuntimeException | LinkageError e) { // its message may quote the address
            LOG.error(
                    "Channel {} failed with {}; the notification will not be retried",
                    channel.name(),
                    e.getClass().getName());
            return Outcome.UNKNOWN;
        }
    }

    private void settle() {
        if (!outcomes.isEmpty()) {
            transactions.run(this::settle);
            outcomes.clear();
        }
    }

    private Map<String, Integer> settle(Connection connection) {
        Outbox outbox = new Outbox(connection);
        Map<String, Integer> counts = new TreeMap<>();
        outcomes.forEach((item, outcome) -> {
            if (outbox.isClaimed(item, claim)) {
                Delivery state = state(item, outcome);
                if (state == Delivery.WAITING) {
                    outbox.again(item, clock.instant().plus(pause(item.attempts())));
                } else {
                    outbox.end(item, state);
                }
                counts.merge(state.name(), 1, Integer::sum);
            }
        });
        if (!counts.isEmpty()) {
            CaseTransitions.annotate(connection, transition("notices-settled").with("counts", counts));
        }
        return counts;
    }

    private static Delivery state(Item item, Outcome outcome) {
        return switch (outcome) {
            case SENT -> Delivery.SENT;
            case NOT_NOW -> item.attempts() + 1 < ATTEMPTS ? Delivery.WAITING : Delivery.NOT_SENT;
            case REFUSED -> Delivery.NOT_SENT;
            case UNKNOWN -> Delivery.UNCONFIRMED;
        };
    }

    private static Duration pause(int attemptsBefore) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << attemptsBefore);
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    private Transition transition(String type) {
        return new Transition(type, clock.instant()).with("channel", channel.name());
    }
}
