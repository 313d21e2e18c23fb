package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.DecisionReevaluation;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.DraftService;

/** Assertions on the business registration cases that other tests have left on a node. */
final class RegistrationHistoryAssertions {

    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    private RegistrationHistoryAssertions() {}

    /** Asserts that re-evaluating each decision and backtesting each ended case reproduces the records. */
    static void assertReproducible(Engine engine) {
        CaseService cases = engine.cases();
        List<CaseService.Summary> all = cases.list(AUDITOR, "", 0, CaseService.MAX_RESULTS);
        List<DecisionReevaluation> reruns = all.stream()
                .map(CaseService.Summary::number)
                .flatMap(number -> cases.auditTrail(AUDITOR, number).stream()
                        .filter(step -> step.transition().equals("decision"))
                        .map(CaseService.Step::leaf)
                        .distinct()
                        .flatMap(leaf -> cases.reevaluateDecisions(AUDITOR, number, leaf).stream()))
                .toList();
        assertThat(reruns)
                .hasSizeGreaterThanOrEqualTo(all.size())
                .filteredOn(rerun -> rerun.finding() != DecisionReevaluation.Finding.SAME)
                .isEmpty();

        BacktestService backtests = engine.service(BacktestService.class);
        ModelFiles unchanged =
                engine.service(DraftService.class).files(AUDITOR, new ModelRevisionRef.DeployedVersion("est", 1));
        String run = backtest(backtests, unchanged);
        int ended = (int) all.stream().filter(one -> one.ended().isPresent()).count();
        System.out.printf("%d decisions made again, %d cases played again%n", reruns.size(), ended);
        assertThat(ended).isPositive();
        assertThat(backtests.cases(AUDITOR, run)).isEmpty();
        assertThat(backtests.findLatestSummary(AUDITOR, unchanged))
                .contains(new BacktestService.Summary(ended, 0, 0, 0, 0));

        // The recorded result of a mapping on personal data says nothing about another mapping.
        ModelFiles olderOnly = unchanged.with(
                Map.of("est.bpmn", unchanged.texts().get("est.bpmn").replace("P18Y", "P21Y")));
        assertThat(backtests.cases(AUDITOR, backtest(backtests, olderOnly)))
                .hasSize(ended)
                .allMatch(one -> one.verdict() == BacktestService.Verdict.UNDECIDED);
    }

    /** Returns the ended cases that an analyst sees in the backtest of an edited process. */
    static List<BacktestService.CaseResult> listedFor(Engine engine, String text, String replacement) {
        Actor analyst = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
        ModelFiles files =
                engine.service(DraftService.class).files(analyst, new ModelRevisionRef.DeployedVersion("est", 1));
        BacktestService backtests = engine.service(BacktestService.class);
        ModelFiles edited =
                files.with(Map.of("est.bpmn", files.texts().get("est.bpmn").replace(text, replacement)));
        String run = backtest(backtests, edited);
        assertThat(backtests.cases(AUDITOR, run)).isNotEmpty();
        return backtests.cases(analyst, run);
    }

    private static String backtest(BacktestService backtests, ModelFiles files) {
        String run = backtests.start(
                AUDITOR, new BacktestService.Request("est", files, Instant.EPOCH, CaseService.MAX_RESULTS, false));
        long end = System.nanoTime() + Duration.ofSeconds(120).toNanos();
        while (backtests.get(AUDITOR, run).state() == BacktestService.State.RUNNING && System.nanoTime() < end) {
            LockSupport.parkNanos(10_000_000);
        }
        return run;
    }
}
