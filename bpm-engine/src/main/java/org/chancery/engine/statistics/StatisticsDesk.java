package org.chancery.engine.statistics;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Statistics;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.ModelStep;

/** Computes the statistics of one shard on demand. Nothing is cached, so they always match the rows. */
public final class StatisticsDesk implements Statistics {

    private final Transactions transactions;
    private final DeployedModels models;
    private final Clock clock;

    public StatisticsDesk(Transactions transactions, DeployedModels models, Clock clock) {
        this.transactions = transactions;
        this.models = models;
        this.clock = clock;
    }

    /** Several definitions share a model file if only a form or a text changed. */
    @Override
    public List<Step> steps(Actor actor, String process, String sha256, Period ended) {
        Reach reach = transactions.run(connection -> Reach.of(actor));
        List<String> definitions = transactions.run(connection ->
                Sql.ask(connection, "select ID_ from ACT_RE_PROCDEF where KEY_ = ?", row -> row.getString(1), process));
        return Sums.steps(definitions.stream()
                .filter(definition -> models.files().modelHash(definition).equals(sha256))
                .flatMap(definition -> steps(reach, process, definition, ended)));
    }

    /** Uses one transaction per step, so that no connection is held for long. */
    private Stream<Step> steps(Reach reach, String process, String definition, Period ended) {
        Map<String, Set<String>> groups = models.files().process(definition).taskGroups();
        List<ModelStep> steps = ModelStep.of(models.diagram(definition), process).stream()
                .filter(step -> reach.hasStepOf(groups.getOrDefault(step.id(), Set.of())))
                .toList();
        StepCounts counts =
                transactions.run(connection -> new StepCounts(connection, definition, steps, reach, clock.instant()));
        return steps.stream().map(step -> transactions.run(connection -> counts.count(connection, step, ended)));
    }

    @Override
    public List<Open> open(Actor actor) {
        return transactions.run(connection -> new CaseCounts(connection, Reach.of(actor)).open(clock.instant()));
    }

    @Override
    public List<Closed> closed(Actor actor, Period period) {
        return transactions.run(connection -> new CaseCounts(connection, Reach.of(actor)).closed(period));
    }
}
