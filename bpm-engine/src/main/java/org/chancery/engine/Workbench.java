package org.chancery.engine;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The services that analysts use to change a service's rules. All operate on {@link ModelFiles} from a draft or a
 * deployed version. As in {@link Workplace}, {@linkplain Changes commands} are forwarded to the leader.
 */
public record Workbench(
        Drafts drafts,
        Checks checks,
        Comparisons comparisons,
        Scenarios scenarios,
        Backtests backtests,
        Enactments enactments,
        Insights insights) {

    /** Returns a copy with each service wrapped by the decorator. */
    public Workbench behind(Workplace.Front front) {
        return new Workbench(
                front.of(Drafts.class, drafts),
                front.of(Checks.class, checks),
                front.of(Comparisons.class, comparisons),
                front.of(Scenarios.class, scenarios),
                front.of(Backtests.class, backtests),
                front.of(Enactments.class, enactments),
                front.of(Insights.class, insights));
    }

    /**
     * Collects the evidence for a {@linkplain Enactments#propose proposal}. Validates the revision, compares it with
     * its base, runs its scenarios unless it has errors, and includes any backtest finished on this node. Takes
     * seconds.
     */
    public Enactments.Evidence evidence(Actor actor, Edition.Drafted revision) {
        ModelFiles files = drafts.files(actor, revision);
        ModelFiles base = drafts.base(actor, revision.draft());
        Checks.Verdict verdict = checks.of(actor, files);
        boolean playable =
                verdict.errors().isEmpty() && !files.ending(ModelFiles.SCENARIO).isEmpty();
        List<Scenarios.Result> played = playable ? scenarios.run(actor, files).results() : List.of();
        return new Enactments.Evidence(
                revision,
                files.hash(),
                verdict.errors().size(),
                verdict.warnings().size(),
                comparisons.between(actor, base, files).stream()
                        .collect(Collectors.groupingBy(
                                Comparisons.Change::severity, Collectors.summingLong(Comparisons.Change::count))),
                played.stream()
                        .collect(Collectors.toMap(
                                Scenarios.Result::file, Scenarios.Result::passed, Boolean::logicalAnd)),
                backtests.finished(actor, files));
    }
}
