package org.chancery.engine;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What analysts have to change the law of a service. All of it works on {@link ModelFiles}, whether those are a draft's
 * or a version's in force. Methods that {@linkplain Changes change something} go to the leader, like the {@link
 * Workplace}'s.
 */
public record Workbench(
        Drafts drafts,
        Checks checks,
        Comparisons comparisons,
        Scenarios scenarios,
        Backtests backtests,
        Enactments enactments,
        Insights insights) {

    /** The same faces, each behind a front. */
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
     * Gathers what a {@linkplain Enactments#propose proposal} of this revision is made with: checks it, compares it with
     * its base, plays its scenarios unless it has errors, and takes the backtest that has run at this node. It takes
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
