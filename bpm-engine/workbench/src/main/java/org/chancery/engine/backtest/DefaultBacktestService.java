package org.chancery.engine.backtest;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.shard.JurisdictionMap;
import org.chancery.engine.shard.LocalShardReplicas;
import org.chancery.engine.shard.ShardReplica;

/** Manages a node's backtests. Runs up to two at once on dedicated threads and retains the last few. */
public final class DefaultBacktestService implements BacktestService {

    private static final int MAX_CONCURRENT = 2;
    private static final int MAX_RETAINED = 8;

    private final DefaultModelService models;
    private final LocalShardReplicas shards;
    private final Optional<BusinessCalendar> calendar;
    private final InstantSource clock;
    private final ZoneId zone;
    /** Newest first. */
    private final List<BacktestJob> jobs = new ArrayList<>();

    public DefaultBacktestService(
            DefaultModelService models,
            LocalShardReplicas shards,
            Optional<BusinessCalendar> calendar,
            InstantSource clock,
            ZoneId zone) {
        this.zone = zone;
        this.models = models;
        this.shards = shards;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public String start(Actor actor, Request request) {
        String service = request.service();
        ModelRevisionRef.DeployedVersion baseline = models.findCurrentVersion(service)
                .orElseThrow(() -> new NotPermitted("backtest.no-version", Map.of("service", service)));
        Instant now = clock.instant();
        BacktestEvaluator evaluator = new BacktestEvaluator(
                service,
                new BacktestPlan(service, models.files(baseline)),
                new BacktestPlan(service, request.files()),
                new BacktestInterpreter.Context(zone, calendar, new ObservedStepStatistics(), now));
        List<ShardReplica> running = shards.all();
        List<String> skipped = shards.main().read(JurisdictionMap::read).byShard().keySet().stream()
                .filter(name -> running.stream().noneMatch(shard -> shard.name().equals(name)))
                .toList();
        List<BacktestCandidate> cases = BacktestCandidate.select(request, running);
        BacktestJob job = new BacktestJob(actor.personId(), request.files().hash(), baseline, now, cases.size());
        register(job);
        DaemonThreads.named("backtest").start(() -> job.run(evaluator, cases, skipped));
        return job.id;
    }

    private synchronized void register(BacktestJob job) {
        List<BacktestJob> ended = jobs.stream()
                .filter(other -> other.snapshot().state() != State.RUNNING)
                .toList();
        if (jobs.size() - ended.size() >= MAX_CONCURRENT) {
            throw new NotPermitted("backtest.busy", Map.of());
        }
        if (jobs.size() >= MAX_RETAINED) {
            jobs.remove(ended.getLast());
        }
        jobs.addFirst(job);
    }

    @Override
    public void cancel(Actor actor, String run) {
        BacktestJob job = requireJob(run);
        if (!job.startedBy.equals(actor.personId()) && !actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new NotPermitted("backtest.not-owner", Map.of());
        }
        job.cancel();
    }

    @Override
    public Run get(Actor actor, String run) {
        return requireJob(run).snapshot();
    }

    @Override
    public Optional<Run> findLatest(Actor actor, ModelFiles files) {
        return findRuns(files).findFirst();
    }

    @Override
    public Optional<Summary> findLatestSummary(Actor actor, ModelFiles files) {
        return findRuns(files).flatMap(run -> run.result().stream()).findFirst().map(Result::summary);
    }

    @Override
    public List<CaseResult> cases(Actor actor, String run) {
        return requireJob(run).cases(CaseAccessPolicy.canSeeAllCases(actor));
    }

    private Stream<Run> findRuns(ModelFiles files) {
        String hash = files.hash();
        return jobs().stream()
                .filter(job -> job.filesHash.equals(hash))
                .filter(job -> models.findCurrentVersion(job.baseline.service()).equals(Optional.of(job.baseline)))
                .map(BacktestJob::snapshot);
    }

    private BacktestJob requireJob(String id) {
        return jobs().stream()
                .filter(job -> job.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("backtest", id));
    }

    private synchronized List<BacktestJob> jobs() {
        return List.copyOf(jobs);
    }
}
