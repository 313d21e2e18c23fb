package org.chancery.features.city.engine.cases;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.DecisionResult;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.shard.ShardContext;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.runtime.Job;

/** Implements {@link CityCaseService} for one engine. */
public final class DefaultCityCaseService implements CityCaseService {

    private final TransactionRunner transactions;
    private final ShardContext shard;
    private final ActiveDecisionEvaluator decisions;
    private final CityCaseStarter starter;
    private final TwinExternalTaskClient jobs;
    private final UnaryOperator<String> reasonValidator;

    // The twin asks for these every few seconds. They are read from the ledger, and final once a case has ended.
    private final Cache<Object, Grant> grants =
            Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();
    private final Cache<String, Optional<Effect>> effects =
            Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();

    /** @param reasonValidator rejects a reason that appears to identify a person */
    public DefaultCityCaseService(
            EngineConfig config,
            ShardContext shard,
            ProcessEngine engine,
            TransactionRunner transactions,
            SubjectKeyStore keys,
            DefaultModelService models,
            UnaryOperator<String> reasonValidator) {
        this.reasonValidator = reasonValidator;
        this.transactions = transactions;
        this.shard = shard;
        this.decisions = new ActiveDecisionEvaluator(engine.getRepositoryService(), config.officeClock());
        this.starter = new CityCaseStarter(engine.getRuntimeService(), models, config.officeClock());
        this.jobs = new TwinExternalTaskClient(
                engine.getExternalTaskService(),
                models.files(),
                transactions,
                keys,
                Actor.TWIN.personId() + "/" + config.nodeId(),
                config.clock());
    }

    @Override
    public DecisionResult evaluateDecision(String decision, Map<String, Object> inputs) {
        return decisions.evaluate(decision, inputs);
    }

    @Override
    public String open(Actor actor, String service, Map<String, Object> facts, String key) {
        if (facts.get("reason") instanceof String reason && !reason.isEmpty()) {
            reasonValidator.apply(reason); // it is stored in a table that erasure does not cover
        }
        ServiceSuspensionRepository.requireNotSuspended(shard, transactions, service);
        return transactions.executeWithId(actor, (connection, id) -> starter.open(connection, service, facts, key));
    }

    @Override
    public Optional<String> findCaseNumber(Actor actor, String key) {
        return transactions.run(connection -> new CityCaseRepository(connection).findNumber(key));
    }

    @Override
    public List<CityCase> cases(Actor actor, Optional<Instant> moment) {
        return transactions.run(connection -> new CityCaseRepository(connection).findOpenAt(moment));
    }

    @Override
    public List<Job> fetchAndLock(Set<String> topics, Duration lockDuration, int limit) {
        return jobs.fetchAndLock(topics, lockDuration, limit);
    }

    @Override
    public void complete(Job job, Map<String, Object> results) {
        jobs.complete(job, results);
    }

    @Override
    public void fail(Job job, String reason) {
        jobs.fail(job, reason);
    }

    @Override
    public List<Grant> grants(Instant since, Set<String> facts, int limit) {
        return transactions.run(connection ->
                new GrantedCaseQuery(connection, jobs.files(), grants.asMap()).findSince(since, facts, limit));
    }

    @Override
    public List<Value> valueHistory(String caseNumber, String variable) {
        return transactions.run(
                connection -> new CityCaseRepository(connection).findValueHistory(caseNumber, variable));
    }

    @Override
    public List<Access> accesses(Actor actor, String entity, int limit) {
        return transactions.run(connection -> new TwinAccessLogRepository(connection)
                .findByEntity(entity, Math.clamp(limit, 0, CaseService.MAX_RESULTS)));
    }

    @Override
    public List<Effect> effects(int limit) {
        return transactions.run(connection -> new CityCaseRepository(connection)
                .findEffects(Math.clamp(limit, 0, CaseService.MAX_RESULTS), effects.asMap()));
    }
}
