package org.chancery.engine.notice;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.Notices;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.PersonKeys;

/** The face of notices. Its records are of no case: when somebody reads their notices is not their clerks' business. */
public record NoticeDesk(Transactions transactions, PersonKeys keys, List<NoticeChannel> ways, InstantSource clock)
        implements Notices {

    /** Of an e-mail address, RFC 5321 §4.5.3.1.3. */
    private static final int LONGEST_ADDRESS = 254;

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
            return Optional.of(transition("notices-read").with("count", read.size()))
                    .filter(told -> !read.isEmpty());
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
    public void sendTo(Actor actor, Contact contact) {
        requireUsable(contact);
        String applicant = actor.personId();
        CaseFile first = transactions.run(connection -> new CaseTable(connection).ofApplicant(applicant)).stream()
                .min(Comparator.comparing(CaseFile::startedAt).thenComparing(CaseFile::number))
                .orElseThrow(() -> new NotPermitted("notice.no-case", Map.of()));
        new CaseKeys(keys).made(List.of(applicant));
        act(actor, connection -> {
            NoticeTable notices = new NoticeTable(connection);
            notices.hold(first.number()); // one at a time, should the same person ask twice at once
            new ContactTable(connection).put(first, contact, keys);
            for (CaseFile file : new CaseTable(connection).ofApplicant(applicant)) {
                int newest =
                        file.endedAt().isEmpty() ? notices.last(file.number()).number() : 0;
                if (newest > 0) {
                    new Outbox(connection).put(file.number(), newest, contact.channel(), clock.instant());
                }
            }
            return Optional.of(transition("contact-set").with("channel", contact.channel()));
        });
    }

    private void requireUsable(Contact contact) {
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
    }

    private static InvalidInput invalid(String field, String code) {
        return new InvalidInput(List.of(new Problem(field, code, Map.of())));
    }

    @Override
    public void stopSending(Actor actor, String channel) {
        act(
                actor,
                connection -> new ContactTable(connection).remove(actor.personId(), channel)
                        ? Optional.of(transition("contact-removed").with("channel", channel))
                        : Optional.empty());
    }

    /** @param act gives what its record is to tell; nothing if it changed nothing */
    private void act(Actor actor, Function<Connection, Optional<Transition>> act) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    Optional<Transition> told = act.apply(connection);
                    told.ifPresent(transition -> CaseTransitions.annotate(connection, transition));
                    return told;
                }));
    }

    private Transition transition(String type) {
        return new Transition(type, clock.instant());
    }
}
