package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Notices;
import org.chancery.engine.Shards;
import org.chancery.engine.casefile.CaseTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the notifications of all shards. An address is stored in each shard with a case of the applicant, under their
 * subject key in that shard, so erasure covers it.
 */
public record RoutedNotices(RunningShards shards) implements Notices {

    private static final Logger LOG = LoggerFactory.getLogger(RoutedNotices.class);

    @Override
    public List<Notice> list(Actor actor, int limit) {
        return running()
                .flatMap(shard -> shard.list(actor, limit).stream())
                .sorted(NEWEST_FIRST)
                .limit(Math.clamp(limit, 1, MOST))
                .toList();
    }

    @Override
    public int unread(Actor actor) {
        return running().mapToInt(shard -> shard.unread(actor)).sum();
    }

    @Override
    public void markRead(Actor actor, Set<String> ids) {
        running().filter(shard -> shard.unread(actor) > 0).forEach(shard -> shard.markRead(actor, ids));
    }

    @Override
    public List<String> channels() {
        return of(shards.main()).channels();
    }

    @Override
    public List<Contact> contacts(Actor actor) {
        return running()
                .flatMap(shard -> shard.contacts(actor).stream())
                .distinct()
                .toList();
    }

    @Override
    public List<Contact> offered(Actor actor) {
        return running().flatMap(shard -> shard.offered(actor).stream()).toList();
    }

    @Override
    public void offer(Actor actor, Contact contact) {
        first(knowing(actor)).offer(actor, contact);
    }

    @Override
    public void confirm(Actor actor, String channel, String code) {
        List<Notices> theirs = knowing(actor);
        Notices first = first(theirs);
        first.confirm(actor, channel, code);
        first.contacts(actor).stream()
                .filter(contact -> contact.channel().equals(channel))
                .forEach(contact -> theirs.stream().skip(1).forEach(shard -> shard.sendTo(actor, contact)));
    }

    /**
     * Returns the shard that stores the person's verification codes. Without a case, the main shard rejects the call.
     */
    private Notices first(List<Notices> theirs) {
        return theirs.isEmpty() ? of(shards.main()) : theirs.getFirst();
    }

    @Override
    public void sendTo(Actor actor, Contact contact) {
        if (!contacts(actor).contains(contact)) {
            throw new EngineException.NotPermitted("notice.no-code", Map.of());
        }
        knowing(actor).forEach(shard -> shard.sendTo(actor, contact));
    }

    @Override
    public void stopSending(Actor actor, String channel) {
        knowing(actor).forEach(shard -> shard.stopSending(actor, channel));
    }

    /**
     * @throws EngineException.NotCurrent if a shard is not running on this node, since it would retain the old address
     */
    private List<Notices> knowing(Actor actor) {
        List<Shards.Shard> all = shards.all();
        all.forEach(shard -> shards.engine(shard.name())); // waits for a newly added shard
        return all.stream()
                .map(Shards.Shard::name)
                .filter(name -> shards.copies()
                        .of(name)
                        .read(rows -> !new CaseTable(rows)
                                .ofApplicant(actor.personId())
                                .isEmpty()))
                .map(name -> of(shards.engine(name)))
                .toList();
    }

    /**
     * Copies the applicant's addresses to the new case's shard if it has none. A failure does not affect the
     * submission.
     */
    String filed(Actor actor, String caseNumber) {
        if (!shards.isOne()) {
            try {
                Notices there = of(shards.ofCase(caseNumber));
                if (there.contacts(actor).isEmpty()) {
                    contacts(actor).forEach(contact -> there.sendTo(actor, contact));
                }
            } catch (EngineException e) {
                LOG.warn("Notifications for case {} will be shown but not sent until an address is set: {}", caseNumber, e.code());
            }
        }
        return caseNumber;
    }

    private Stream<Notices> running() {
        return shards.engines().stream().map(RoutedNotices::of);
    }

    private static Notices of(Engine shard) {
        return shard.workplace().notices();
    }
}
