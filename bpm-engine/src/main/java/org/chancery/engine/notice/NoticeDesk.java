package org.chancery.engine.notice;

import java.sql.Connection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.NoticeChannel.Outcome;
import org.chancery.engine.Notices;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.PersonKeys;

/**
 * Manages notifications and contact addresses. Its records have no case, so clerks cannot see when an applicant reads a
 * notification.
 */
public record NoticeDesk(Transactions transactions, PersonKeys keys, List<NoticeChannel> ways, InstantSource clock)
        implements Notices {

    /** Maximum length of an e-mail address (RFC 5321 §4.5.3.1.3). */
    private static final int LONGEST_ADDRESS = 254;

    /** Short, because a user is waiting. A slower send continues in the background. */
    private static final Duration CHANNEL_PATIENCE = Duration.ofSeconds(3);

    @Override
    public List<Notice> list(Actor actor, int limit) {
        return transactions.run(
                connection -> new NoticeTable(connection).of(actor.personId(), Math.clamp(limit, 1, MOST)));
    }

    @Override
    public int unread(Actor actor) {
        return transactions.run(connection -> new NoticeTable(connection).countUnread(actor.personId()));
    }

    @Override
    public void markRead(Actor actor, Set<String> ids) {
        act(actor, connection -> {
            NoticeTable notices = new NoticeTable(connection);
            List<Notice> read = notices.unread(actor.personId()).stream()
                    .filter(notice -> ids.contains(notice.id()))
                    .toList();
            read.forEach(notice -> notices.markRead(notice, clock.instant()));
            if (!read.isEmpty()) {
                CaseTransitions.annotate(
                        connection, new Transition("notices-read", clock.instant()).with("count", read.size()));
            }
            return read;
        });
    }

    @Override
    public List<String> channels() {
        return ways.stream().map(NoticeChannel::name).toList();
    }

    @Override
    public List<Contact> contacts(Actor actor) {
        return transactions.run(connection -> new ContactTable(connection).of(actor.personId(), keys));
    }

    @Override
    public List<Contact> offered(Actor actor) {
        return transactions.run(connection -> oldest(connection, actor).stream()
                .flatMap(first -> channels().stream().flatMap(channel -> holding(connection, first, channel).stream()))
                .filter(offer -> !offer.confirmed())
                .map(Offer::contact)
                .toList());
    }

    @Override
    public void offer(Actor actor, Contact contact) {
        NoticeChannel way = usable(contact);
        Offer offer = inTurn(actor, (connection, first) -> {
            ContactTable contacts = new ContactTable(connection);
            Offer next = Offer.after(contacts.offer(first, way.name(), keys), contact, clock.instant());
            contacts.put(first, next, keys);
            tell(connection, "contact-offered", way.name());
            return next;
        });
        Outcome outcome = CompletableFuture.supplyAsync(
                        () -> way.sendCode(contact, offer.code(), clock.instant()), Thread::startVirtualThread)
                .exceptionally(failure -> Outcome.UNKNOWN) // its message may quote the address
                .completeOnTimeout(Outcome.UNKNOWN, CHANNEL_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (outcome == Outcome.REFUSED || outcome == Outcome.NOT_NOW) {
            throw new NotPermitted("notice.code-not-sent", Map.of());
        }
    }

    @Override
    public void confirm(Actor actor, String channel, String code) {
        boolean met = inTurn(actor, (connection, first) -> {
            Offer offer = holding(connection, first, channel).orElseThrow(() -> invalid("code", "notice.no-code"));
            boolean right = offer.isMetBy(code);
            new ContactTable(connection).put(first, right ? offer.met() : offer.missed(), keys);
            if (right) {
                reach(connection, first, offer.contact());
            } else {
                tell(connection, "contact-code-missed", channel);
            }
            return right;
        });
        if (!met) { // throw after the commit, so that the attempt is counted
            throw invalid("code", "notice.code");
        }
    }

    @Override
    public void sendTo(Actor actor, Contact contact) {
        usable(contact);
        inTurn(actor, (connection, first) -> {
            reach(connection, first, contact);
            return contact;
        });
    }

    private void reach(Connection connection, CaseFile first, Contact contact) {
        new ContactTable(connection).put(first, contact, keys);
        NoticeTable notices = new NoticeTable(connection);
        for (CaseFile file : new CaseTable(connection).ofApplicant(first.applicant())) {
            int newest = file.endedAt().isEmpty() ? notices.last(file.number()).number() : 0;
            if (newest > 0) {
                new Outbox(connection).put(file.number(), newest, contact.channel(), clock.instant());
            }
        }
        tell(connection, "contact-set", contact.channel());
    }

    /** Serialises a person's concurrent requests by locking their oldest case, which stores their addresses. */
    private <T> T inTurn(Actor actor, BiFunction<Connection, CaseFile, T> act) {
        CaseFile first = transactions
                .run(connection -> oldest(connection, actor))
                .orElseThrow(() -> new NotPermitted("notice.no-case", Map.of()));
        new CaseKeys(keys).made(List.of(actor.personId()));
        return act(actor, connection -> {
            new NoticeTable(connection).hold(first.number());
            return act.apply(connection, first);
        });
    }

    private static Optional<CaseFile> oldest(Connection connection, Actor actor) {
        return new CaseTable(connection)
                .ofApplicant(actor.personId()).stream()
                        .min(Comparator.comparing(CaseFile::startedAt).thenComparing(CaseFile::number));
    }

    private Optional<Offer> holding(Connection connection, CaseFile first, String channel) {
        return new ContactTable(connection).offer(first, channel, keys).filter(offer -> offer.holds(clock.instant()));
    }

    private NoticeChannel usable(Contact contact) {
        NoticeChannel way = ways.stream()
                .filter(one -> one.name().equals(contact.channel()))
                .findFirst()
                .orElseThrow(() -> invalid("channel", "notice.channel"));
        if (contact.address().length() > LONGEST_ADDRESS || !way.accepts(contact.address())) {
            throw invalid("address", "notice.address");
        }
        if (!LANGUAGES.contains(contact.language())) {
            throw invalid("language", "notice.language");
        }
        return way;
    }

    private static InvalidInput invalid(String field, String code) {
        return new InvalidInput(List.of(new Problem(field, code, Map.of())));
    }

    @Override
    public void stopSending(Actor actor, String channel) {
        act(actor, connection -> {
            ContactTable contacts = new ContactTable(connection);
            Optional<CaseFile> first = oldest(connection, actor);
            first.ifPresent(file -> new NoticeTable(connection).hold(file.number()));
            Optional<Offer> offer = first.flatMap(file -> holding(connection, file, channel));
            offer.ifPresent(open -> contacts.put(first.orElseThrow(), open.voided(), keys));
            if (contacts.remove(actor.personId(), channel) || offer.isPresent()) {
                tell(connection, "contact-removed", channel);
            }
            return channel;
        });
    }

    private <T> T act(Actor actor, Function<Connection, T> act) {
        return Acting.as(actor, () -> transactions.run(act::apply));
    }

    private void tell(Connection connection, String type, String channel) {
        CaseTransitions.annotate(connection, new Transition(type, clock.instant()).with("channel", channel));
    }
}
