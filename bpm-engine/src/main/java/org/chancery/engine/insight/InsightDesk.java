package org.chancery.engine.insight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.Insights;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.insight.EndedCases.Ended;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.statistics.Reach;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Reads the case histories of one shard on demand.
 *
 * @param opening decrypts a leaf's private part
 */
public record InsightDesk(
        String shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> opening,
        Transactions transactions,
        DeployedModels models)
        implements Insights {

    /**
     * Page sizes double from 1 up to this limit, so the first result is immediate and small data sets exercise paging
     * too.
     */
    private static final int LARGEST_PAGE = 200;

    @Override
    public long count(Actor actor, Selection selection) {
        return cases(actor, selection)
                .map(cases -> transactions.run(cases::count))
                .orElse(0L);
    }

    @Override
    public void histories(Actor actor, Selection selection, Predicate<CaseHistory> reader) {
        cases(actor, selection).ifPresent(cases -> tell(cases, selection.service(), reader));
    }

    @Override
    public Analysis analyse(Actor actor, Selection selection, LongPredicate goesOn) {
        return Mining.of(this, actor, selection, goesOn);
    }

    /** Returns the query for a selection; empty if the version does not exist. */
    private Optional<EndedCases> cases(Actor actor, Selection selection) {
        Reach reach = transactions.run(connection -> Reach.of(actor));
        return Optional.ofNullable(definitions(selection.service()).get(selection.sha256()))
                .map(definitions -> new EndedCases(definitions, selection.ended(), reach));
    }

    /** Returns the definition ids by model hash. Versions share a hash if only a form or a text changed. */
    private Map<String, List<String>> definitions(String service) {
        return transactions
                .run(connection -> Sql.ask(
                        connection, "select ID_ from ACT_RE_PROCDEF where KEY_ = ?", row -> row.getString(1), service))
                .stream()
                .collect(Collectors.groupingBy(models.files()::modelHash));
    }

    private void tell(EndedCases cases, String service, Predicate<CaseHistory> reader) {
        Function<String, Plan> plans = plans(service);
        List<Ended> page = page(cases, cases.period().from().toEpochMilli(), "", 1);
        while (!page.isEmpty()) {
            for (Ended ended : page) {
                Optional<CaseHistory> history = read(ended, new Reading(service, plans), cases.reach());
                if (history.isPresent() && !reader.test(history.get())) {
                    return;
                }
            }
            page = page(cases, page.getLast().at(), page.getLast().number(), Math.min(2 * page.size(), LARGEST_PAGE));
        }
    }

    private List<Ended> page(EndedCases cases, long at, String number, int size) {
        return transactions.run(connection -> cases.after(connection, at, number, size));
    }

    private Function<String, Plan> plans(String service) {
        Map<String, List<String>> definitions = definitions(service);
        Map<String, Plan> known = new HashMap<>();
        return model -> definitions.containsKey(model)
                ? known.computeIfAbsent(
                        model,
                        hash -> Plan.of(models, service, definitions.get(hash).getFirst()))
                : Plan.NONE;
    }

    /** Filters by case, because one record may cover several. */
    private Optional<CaseHistory> read(Ended ended, Reading reading, Reach reach) {
        for (long entry : ended.entries()) {
            Told.in(ledger.leaf(entry), opening).stream()
                    .filter(told -> told.shared("case").equals(ended.pseudonym()))
                    .forEach(reading::add);
        }
        return reading.history(ended.pseudonym(), shard, step -> reach.hasStepOf(Set.copyOf(step.departments())));
    }
}
