package org.chancery.features.reports.engine.processmining;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.ProcessMiningService;
import org.chancery.features.reports.engine.processmining.EndedCaseQuery.EndedCase;
import org.chancery.features.reports.engine.statistics.StatisticsScope;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Reads the case histories of one shard on demand.
 *
 * @param parser reads a leaf with its private values
 */
public record DefaultProcessMiningService(
        String shard,
        Ledger ledger,
        Function<Leaf, ParsedRecord> parser,
        TransactionRunner transactions,
        DeployedModels models)
        implements ProcessMiningService {

    /**
     * Page sizes double from 1 up to this limit, so the first result is immediate and small data sets exercise paging
     * too.
     */
    private static final int MAX_PAGE_SIZE = 200;

    @Override
    public long count(Actor actor, Selection selection) {
        return query(actor, selection)
                .map(cases -> transactions.run(cases::count))
                .orElse(0L);
    }

    @Override
    public void forEachHistory(Actor actor, Selection selection, Predicate<CaseHistory> reader) {
        query(actor, selection).ifPresent(cases -> streamHistories(cases, selection.service(), reader));
    }

    @Override
    public Analysis analyse(Actor actor, Selection selection, LongPredicate shouldContinue) {
        return ProcessMiner.analyse(this, actor, selection, shouldContinue);
    }

    /** Returns the query for a selection; empty if the version does not exist. */
    private Optional<EndedCaseQuery> query(Actor actor, Selection selection) {
        StatisticsScope scope = transactions.run(connection -> StatisticsScope.of(connection, actor));
        return Optional.ofNullable(definitions(selection.service()).get(selection.sha256()))
                .map(definitions -> new EndedCaseQuery(definitions, selection.ended(), scope));
    }

    /** Returns the definition ids by model hash. Versions share a hash if only a form or a text changed. */
    private Map<String, List<String>> definitions(String service) {
        return transactions.run(connection -> EngineTransaction.of(connection).findVersions(service)).stream()
                .map(EngineTransaction.ProcessVersion::definitionId)
                .collect(Collectors.groupingBy(models::modelHash));
    }

    private void streamHistories(EndedCaseQuery cases, String service, Predicate<CaseHistory> reader) {
        Function<String, MiningModel> modelLookup = modelLookup(service);
        List<EndedCase> page = page(cases, cases.period().from().toEpochMilli(), "", 1);
        while (!page.isEmpty()) {
            for (EndedCase ended : page) {
                Optional<CaseHistory> history =
                        readHistory(ended, new CaseHistoryBuilder(service, modelLookup), cases.scope());
                if (history.isPresent() && !reader.test(history.get())) {
                    return;
                }
            }
            page = page(cases, page.getLast().at(), page.getLast().number(), Math.min(2 * page.size(), MAX_PAGE_SIZE));
        }
    }

    private List<EndedCase> page(EndedCaseQuery cases, long at, String number, int size) {
        return transactions.run(connection -> cases.pageAfter(connection, at, number, size));
    }

    private Function<String, MiningModel> modelLookup(String service) {
        Map<String, List<String>> definitions = definitions(service);
        Map<String, MiningModel> cache = new HashMap<>();
        return model -> definitions.containsKey(model)
                ? cache.computeIfAbsent(
                        model,
                        hash -> MiningModel.of(
                                models.process(definitions.get(hash).getFirst())))
                : MiningModel.NONE;
    }

    /** Filters by case, because one record may cover several. */
    private Optional<CaseHistory> readHistory(EndedCase ended, CaseHistoryBuilder builder, StatisticsScope scope) {
        for (long entry : ended.entries()) {
            ParsedRecord record = parser.apply(ledger.leaf(entry));
            record.transitions().stream()
                    .filter(transition -> transition.inherited("case").equals(ended.pseudonym()))
                    .forEach(builder::add);
        }
        return builder.build(ended.pseudonym(), shard, step -> scope.includesStep(Set.copyOf(step.departments())));
    }
}
