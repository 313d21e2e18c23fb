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
 * A round: takes what waits in the outbox to one channel, on a thread of its own. A trip is two records: that these
 * notices are being handed over, and what came of it. In between, nobody else will touch them.
 */
public final class Courier implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

    /**
     * Sent side by side; so many can be left unconfirmed by a leader that dies. With fewer, a server that takes a second
     * over each would need more than a minute for 500.
     */
    private static final int A_TRIP = 16;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** With these pauses, a day. */
    private static final int ATTEMPTS = 33;

    private final NoticeChannel channel;
    private final Transactions transactions;
    private final Models models;
    private final PersonKeys keys;
    private final InstantSource clock;
    private final AtomicBoolean away = new AtomicBoolean();

    /** What is known of the last trip and not yet recorded; only who is {@link #away} touches it. */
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

    /** Returns at once. */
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

    /** @return whether to go on at once: a channel that takes nothing is not asked again before the next round */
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
            // Should the outcome of this record not be known, nothing is sent, and that is what is settled.
            outcomes.put(item, isWanted(connection, item) ? Outcome.NOT_NOW : Outcome.REFUSED);
        }
        if (!due.isEmpty()) {
            CaseTransitions.annotate(connection, transition("notices-taken").with("count", due.size()));
        }
        return letters;
    }

    /** False if the address was taken back or erased since. A key that is not found may be only out of reach. */
    private boolean isWanted(Connection connection, Item item) {
        CaseFile file = new CaseTable(connection).byNumber(item.caseNumber()).orElseThrow();
        List<String> channels = new ContactTable(connection).channels(file.applicant());
        return channels.contains(channel.name()) && !keys.erased(file.applicant());
    }

    /** Empty if there is no address that can be read. */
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
        } catch (RuntimeException | LinkageError e) { // what it says may quote the address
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
