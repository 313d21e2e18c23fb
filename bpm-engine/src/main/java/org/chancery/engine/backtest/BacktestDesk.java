package org.chancery.engine.backtest;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Backtests;
import org.chancery.engine.Counting;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.draft.Analysts;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.rights.CaseRights;
import org.chancery.engine.shard.Jurisdictions;
import org.chancery.engine.shard.ShardCopies;
import org.chancery.engine.shard.ShardCopy;

/** Manages a node's backtests. Runs up to two at once on dedicated threads and retains the last few. */
public final class BacktestDesk implements Backtests {

    private static final int AT_ONCE = 2;
    private static final int KEPT = 8;

    private final DeployedModels models;
    private final ShardCopies shards;
    private final Optional<Counting> counting;
    private final InstantSource clock;
    /** Newest first. */
    private final List<Job> jobs = new ArrayList<>();

    public BacktestDesk(DeployedModels models, ShardCopies shards, Optional<Counting> counting, InstantSource clock) {
        this.models = models;
        this.shards = shards;
        this.counting = counting;
        this.clock = clock;
    }

    @Override
    public String start(Actor actor, Order order) {
        Analysts.mayRead(actor);
        String service = order.service();
        Edition.Deployed against = models.inForce(service)
                .orElseThrow(() -> new NotPermitted("backtest.no-version", Map.of("service", service)));
        Instant now = clock.instant();
        Examiner examiner = new Examiner(
                service,
                new Plan(service, models.files(against)),
                new Plan(service, order.files()),
                new Trial.Setting(new Feel(), counting, new Habits(), now));
        List<ShardCopy> running = shards.all();
        List<String> leftOut = shards.main().read(Jurisdictions::read).byShard().keySet().stream()
                .filter(name -> running.stream().noneMatch(shard -> shard.name().equals(name)))
                .toList();
        List<Filed> cases = Filed.asOrdered(order, running);
        Job job = new Job(actor.personId(), order.files().hash(), against, now, cases.size());
        admit(job);
        Thread.ofPlatform().daemon().name("backtest").start(() -> job.work(examiner, cases, leftOut));
        return job.id;
    }

    private synchronized void admit(Job job) {
        List<Job> over =
                jobs.stream().filter(one -> one.now().state() != State.RUNNING).toList();
        if (jobs.size() - over.size() >= AT_ONCE) {
            throw new NotPermitted("backtest.busy", Map.of());
        }
        if (jobs.size() >= KEPT) {
            jobs.remove(over.getLast());
        }
        jobs.addFirst(job);
    }

    @Override
    public void cancel(Actor actor, String run) {
        Job job = job(actor, run);
        if (!job.by.equals(actor.personId()) && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new NotPermitted("backtest.of-another", Map.of());
        }
        job.cancel();
    }

    @Override
    public Run run(Actor actor, String run) {
        return job(actor, run).now();
    }

    @Override
    public Optional<Run> last(Actor actor, ModelFiles files) {
        return runs(actor, files).findFirst();
    }

    @Override
    public Optional<Summary> finished(Actor actor, ModelFiles files) {
        return runs(actor, files)
                .flatMap(run -> run.result().stream())
                .findFirst()
                .map(Result::summary);
    }

    @Override
    public List<Case> cases(Actor actor, String run) {
        return job(actor, run).cases(CaseRights.seesAll(actor));
    }

    private Stream<Run> runs(Actor actor, ModelFiles files) {
        String hash = files.hash();
        return jobs(actor).stream()
                .filter(job -> job.files.equals(hash))
                .filter(job -> models.inForce(job.against.service()).equals(Optional.of(job.against)))
                .map(Job::now);
    }

    private Job job(Actor actor, String id) {
        return jobs(actor).stream()
                .filter(job -> job.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("backtest", id));
    }

    private synchronized List<Job> jobs(Actor actor) {
        Analysts.mayRead(actor);
        return List.copyOf(jobs);
    }
}
