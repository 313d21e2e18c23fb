package org.chancery.features.city.engine.cases;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.ledger.Leaf;
import org.springframework.beans.factory.annotation.Value;

/** Implements {@link CityCaseService} for one engine. */
public final class DefaultCityCaseService implements CityCaseService {

    private final TransactionRunner transactions;
    private final ModuleContext context;
    private final CityCaseStarter starter;
    private final TwinExternalTaskClient jobs;

    // The twin asks for these every few seconds. They are read from the ledger, and final once a case has ended.
    private final Cache<Object, Grant> grants =
            Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();
    private final Cache<String, Optional<Effect>> effects =
            Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();

    public DefaultCityCaseService(ModuleContext context) {
        this.context = context;
        this.transactions = context.transactions();
        this.starter = new CityCaseStarter(context.runtime(), context.models(), context.clock());
        this.jobs = new TwinExternalTaskClient(
                context.runtime(),
                context.models(),
                transactions,
                context.keys(),
                Actor.TWIN.personId() + "/" + context.config().nodeId(),
                context.clock());
    }

    @Override
    public DecisionResult evaluateDecision(String decision, Map<String, Object> inputs) {
        return context.models()
                .evaluateDecision(decision, inputs, context.config().officeClock());
    }

    @Override
    public List<ModelFiles> domainFiles() {
        return transactions.run(connection -> List.copyOf(
                EngineTransaction.of(connection).findDeclarations(".domain").values()));
    }

    @Override
    public String open(Actor actor, String service, Map<String, Object> facts, String key) {
        if (facts.get("reason") instanceof String reason && !reason.isEmpty()) {
            PublicReasonFormat.validate(reason); // it is stored in a table that erasure does not cover
        }
        context.runtime().requireNotSuspended(service);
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
                new GrantedCaseQuery(connection, context.models(), grants.asMap()).findSince(since, facts, limit));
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
    public List<Effect> publishedEffects(int limit) {
        return effects(CaseService.MAX_RESULTS).stream()
                .filter(effect -> isPublished(context.ledger().leaf(effect.leaf())))
                .limit(Math.max(0, limit))
                .toList();
    }

    private static boolean isPublished(Leaf leaf) {
        return new ParsedRecord(leaf.index(), leaf.publicPart())
                .publishedTransitions().stream()
                        .anyMatch(event -> !event.inherited("case").isEmpty());
    }

    @Override
    public List<Effect> effects(int limit) {
        return transactions.run(connection -> new CityCaseRepository(connection)
                .findEffects(Math.clamp(limit, 0, CaseService.MAX_RESULTS), effects.asMap()));
    }
}
