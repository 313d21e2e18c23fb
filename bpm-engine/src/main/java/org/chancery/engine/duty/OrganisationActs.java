package org.chancery.engine.duty;

import java.sql.Connection;
import java.time.Clock;
import java.util.Map;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.task.DutySession;

/** Reads the organisation from any shard, and serialises changes to it on the main shard. */
record OrganisationActs(Transactions transactions, OwnShard shard, Clock clock) {

    <T> T read(Function<Connection, T> question) {
        return transactions.run(connection -> DutySession.organisation(connection, question));
    }

    /** @param act returns the transition to record */
    void record(Actor actor, Function<Connection, Transition> act) {
        Acting.as(
                actor,
                () -> inTurn(connection -> {
                    CaseTransitions.annotate(connection, act.apply(connection));
                    return actor;
                }));
    }

    /** Locks a row that every ledger has from genesis, because the rules span rows that may not exist yet. */
    <T> T inTurn(Function<Connection, T> act) {
        if (!shard.isMain()) {
            throw new NotPermitted("shards.organisation-in-main", Map.of());
        }
        return transactions.run(connection -> {
            Sql.ask(connection, "select VALUE_ from CH_COUNTER where NAME_ = ? for update", row -> row.getLong(1), "");
            return act.apply(connection);
        });
    }

    Transition told(String type) {
        return new Transition(type, clock.instant());
    }
}
