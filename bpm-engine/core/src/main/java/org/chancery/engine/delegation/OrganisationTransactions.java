package org.chancery.engine.delegation;

import java.sql.Connection;
import java.time.Clock;
import java.util.Map;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.TaskAuthorizationSession;

/** Reads the organisation from any shard, and serialises changes to it on the main shard. */
record OrganisationTransactions(TransactionRunner transactions, ShardContext shard, Clock clock) {

    <T> T read(Function<Connection, T> query) {
        return transactions.run(connection -> TaskAuthorizationSession.queryOrganisation(connection, query));
    }

    /** @param command returns the transition to record */
    void record(Actor actor, Function<Connection, BusinessTransition> command) {
        ActorContext.runAs(
                actor,
                () -> runExclusively(connection -> {
                    CaseEventRecorder.annotate(connection, command.apply(connection));
                    return actor;
                }));
    }

    <T> T runExclusively(Function<Connection, T> command) {
        if (!shard.isMain()) {
            throw new NotPermitted("shards.organisation-in-main", Map.of());
        }
        return transactions.run(connection -> {
            new StaffRepository(connection).lock();
            return command.apply(connection);
        });
    }

    BusinessTransition newTransition(String type) {
        return new BusinessTransition(type, clock.instant());
    }
}
