package org.chancery.engine;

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
}
