package org.chancery.engine.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.operation.ServiceStops;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/** Implements {@link Dispatch} for one engine. */
public final class DispatchDesk implements Dispatch {

    private final Transactions transactions;
    private final OwnShard shard;
    private final DecisionsInForce decisions;
    private final Opening opening;
    private final Jobs jobs;
    private final UnaryOperator<String> ground;

    /** @param ground rejects a reason that appears to identify a person */
    public DispatchDesk(
            EngineConfig config,
            OwnShard shard,
            ProcessEngine engine,
            Transactions transactions,
            PersonKeys keys,
            DeployedModels models,
            UnaryOperator<String> ground) {
        this.ground = ground;
        this.transactions = transactions;
        this.shard = shard;
        this.decisions = new DecisionsInForce(engine.getRepositoryService());
        this.opening = new Opening(engine.getRuntimeService(), models, config.clock());
        this.jobs = new Jobs(
                engine.getExternalTaskService(),
                models.files(),
                transactions,
                keys,
                ControlRoom.TWIN.personId() + "/" + config.nodeId(),
                config.clock());
    }

    @Override
    public Answer decide(String decision, Map<String, Object> inputs) {
        return decisions.ask(decision, inputs);
    }

    @Override
    public String open(Actor actor, String service, Map<String, Object> facts, String key) {
        if (!actor.is(Actor.Role.CITY_OPERATOR)) {
            throw new EngineException.NotPermitted("city.openers-only", Map.of());
        }
        if (facts.get("reason") instanceof String reason && !reason.isEmpty()) {
            ground.apply(reason); // it is stored in a table that erasure does not cover
        }
        ServiceStops.requireOpen(shard, transactions, service);
        UUID record = ActId.next().orElseGet(UUID::randomUUID);
        return ActId.under(
                record,
                () -> Acting.as(
                        actor,
                        () -> transactions.run(connection -> {
                            opening.open(connection, service, facts, key);
                            return RecordId.text(record);
                        })));
    }

    @Override
    public Optional<String> caseOf(Actor actor, String key) {
        ControlRoom.mayWatch(actor);
        return transactions.run(connection -> new CityCases(connection).number(key));
    }

    @Override
    public List<CityCase> cases(Actor actor, Optional<Instant> moment) {
        ControlRoom.mayWatch(actor);
        return transactions.run(connection -> new CityCases(connection).openAt(moment));
    }

    @Override
    public List<Job> take(Set<String> topics, Duration lock, int most) {
        return jobs.take(topics, lock, most);
    }

    @Override
    public void finish(Job job, Map<String, Object> results) {
        jobs.finish(job, results);
    }

    @Override
    public void fail(Job job, String reason) {
        jobs.fail(job, reason);
    }

    @Override
    public List<Grant> grants(Instant since, Set<String> facts, int most) {
        return transactions.run(connection -> new Grants(connection, jobs.files()).since(since, facts, most));
    }

    @Override
    public List<Value> values(String caseNumber, String variable) {
        return transactions.run(connection -> new CityCases(connection).values(caseNumber, variable));
    }

    @Override
    public List<Access> accesses(Actor actor, String entity, int most) {
        if (!actor.is(Actor.Role.DATA_OFFICER)) {
            ControlRoom.mayWatch(actor);
        }
        return transactions.run(connection -> new AccessTable(connection).of(entity, Math.clamp(most, 0, Cases.MOST)));
    }

    @Override
    public List<Effect> effects(int most) {
        return transactions.run(connection -> new CityCases(connection).effects(Math.clamp(most, 0, Cases.MOST)));
    }
}
