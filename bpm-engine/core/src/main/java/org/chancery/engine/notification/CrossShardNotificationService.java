package org.chancery.engine.notification;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.routing.CoreCrossShardService;

/**
 * Merges the notifications of all shards. An address is stored in each shard with a case of the applicant, under their
 * subject key in that shard, so erasure covers it.
 */
public interface CrossShardNotificationService extends NotificationService, CoreCrossShardService {

    @Override
    default List<CaseNotification> list(Actor actor, int limit) {
        return all().flatMap(shard -> shard.list(actor, limit).stream())
                .sorted(NEWEST_FIRST)
                .limit(Math.clamp(limit, 1, MAX_RESULTS))
                .toList();
    }

    @Override
    default int unreadCount(Actor actor) {
        return all().mapToInt(shard -> shard.unreadCount(actor)).sum();
    }

    @Override
    default void markRead(Actor actor, Set<String> ids) {
        all().filter(shard -> shard.unreadCount(actor) > 0).forEach(shard -> shard.markRead(actor, ids));
    }

    @Override
    default List<Contact> contacts(Actor actor) {
        return all().flatMap(shard -> shard.contacts(actor).stream()).distinct().toList();
    }

    @Override
    default List<Contact> unverifiedContacts(Actor actor) {
        return all().flatMap(shard -> shard.unverifiedContacts(actor).stream()).toList();
    }

    @Override
    default void requestVerification(Actor actor, Contact contact) {
        verifyingShard(shardsWithCases(actor)).requestVerification(actor, contact);
    }

    @Override
    default void confirmContact(Actor actor, String channel, String code) {
        List<NotificationService> applicantShards = shardsWithCases(actor);
        NotificationService first = verifyingShard(applicantShards);
        first.confirmContact(actor, channel, code);
        first.contacts(actor).stream()
                .filter(contact -> contact.channel().equals(channel))
                .forEach(contact ->
                        applicantShards.stream().skip(1).forEach(shard -> shard.replicateContact(actor, contact)));
        turnOffDefault(actor, channel, applicantShards);
    }

    /** Notes a choice in the main shard even if the person has no case there, because all shards look for it there. */
    private void turnOffDefault(Actor actor, String channel, List<NotificationService> applicantShards) {
        NotificationService main = serviceOf(shards().main());
        if (!applicantShards.contains(main)) {
            main.unsubscribe(actor, channel);
        }
    }

    /**
     * Returns the shard that stores the person's verification codes. Without a case, the main shard rejects the call.
     */
    private NotificationService verifyingShard(List<NotificationService> applicantShards) {
        return applicantShards.isEmpty() ? serviceOf(shards().main()) : applicantShards.getFirst();
    }

    @Override
    default void replicateContact(Actor actor, Contact contact) {
        if (!contacts(actor).contains(contact)) {
            throw new EngineException.NotPermitted("notification.no-code", Map.of());
        }
        shardsWithCases(actor).forEach(shard -> shard.replicateContact(actor, contact));
    }

    @Override
    default void unsubscribe(Actor actor, String channel) {
        List<NotificationService> applicantShards = shardsWithCases(actor);
        turnOffDefault(actor, channel, applicantShards);
        applicantShards.forEach(shard -> shard.unsubscribe(actor, channel));
    }

    /**
     * @throws EngineException.NotCurrent if a shard is not running on this node, since it would retain the old address
     */
    private List<NotificationService> shardsWithCases(Actor actor) {
        List<ShardRegistry.Shard> all = shards().all();
        all.forEach(shard -> shards().engine(shard.name())); // waits for a newly added shard
        return all.stream()
                .map(ShardRegistry.Shard::name)
                .filter(name -> shards().replicas()
                        .require(name)
                        .read(rows -> !new CaseRepository(rows)
                                        .findByApplicant(actor.personId())
                                        .isEmpty()
                                || !new CaseRepository(rows)
                                        .findByParty(actor.personId())
                                        .isEmpty()))
                .map(name -> serviceOf(shards().engine(name)))
                .toList();
    }

    private Stream<NotificationService> all() {
        return shards().engines().stream().map(CrossShardNotificationService::serviceOf);
    }

    private static NotificationService serviceOf(Engine shard) {
        return shard.service(NotificationService.class);
    }
}
