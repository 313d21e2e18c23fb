package org.chancery.features.reports.engine.statistics;

import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.reports.api.StatisticsService;

/** Computes the statistics of one shard on demand. Nothing is cached, so they always match the rows. */
public final class DefaultStatisticsService implements StatisticsService {

    private final TransactionRunner transactions;
    private final DeployedModels models;
    private final Clock clock;

    public DefaultStatisticsService(TransactionRunner transactions, DeployedModels models, Clock clock) {
        this.transactions = transactions;
        this.models = models;
        this.clock = clock;
    }

    /** Several definitions share a model file if only a form or a text changed. */
    @Override
    public List<Step> steps(Actor actor, String process, String sha256, Period ended) {
        StatisticsScope scope = transactions.run(connection -> StatisticsScope.of(connection, actor));
        var versions =
                transactions.run(connection -> EngineTransaction.of(connection).findVersions(process));
        return StatisticsMerger.mergeSteps(versions.stream()
                .map(EngineTransaction.ProcessVersion::definitionId)
                .filter(definition -> models.modelHash(definition).equals(sha256))
                .flatMap(definition -> steps(scope, definition, ended)));
    }

    /** Uses one transaction per step, so that no connection is held for long. */
    private Stream<Step> steps(StatisticsScope scope, String definition, Period ended) {
        ProcessMetadata process = models.process(definition);
        List<ModelStep> steps = process.activitiesAndEvents()
                .filter(step -> scope.includesStep(process.taskGroups().getOrDefault(step.id(), Set.of())))
                .toList();
        StepStatisticsQuery counts = transactions.run(
                connection -> new StepStatisticsQuery(connection, definition, steps, scope, clock.instant()));
        return steps.stream().map(step -> transactions.run(connection -> counts.count(connection, step, ended)));
    }

    @Override
    public List<OpenCases> openCases(Actor actor) {
        return transactions.run(connection ->
                new CaseStatisticsQuery(connection, StatisticsScope.of(connection, actor)).countOpen(clock.instant()));
    }

    @Override
    public List<ClosedCases> closedCases(Actor actor, Period period) {
        return transactions.run(connection ->
                new CaseStatisticsQuery(connection, StatisticsScope.of(connection, actor)).countClosed(period));
    }
}
