package org.chancery.processes.est;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.Actor;
import org.chancery.engine.Backtests;
import org.chancery.engine.Cases;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Rerun;

/** Assertions on the business registration cases that other tests have left on a node. */
final class PastOfP01 {

    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    private PastOfP01() {}

    /** Asserts that re-evaluating each decision and backtesting each ended case reproduces the records. */
    static void comesOutAgain(Engine engine) {
        Cases cases = engine.cases();
        List<Cases.Summary> all = cases.list(AUDITOR, "", 0, Cases.MOST);
        List<Rerun> reruns = all.stream()
                .map(Cases.Summary::number)
                .flatMap(number -> cases.trail(AUDITOR, number).stream()
                        .filter(step -> step.transition().equals("decision"))
                        .map(Cases.Step::leaf)
                        .distinct()
                        .flatMap(leaf -> cases.rerun(AUDITOR, number, leaf).stream()))
                .toList();
        assertThat(reruns)
                .hasSizeGreaterThanOrEqualTo(all.size())
                .allSatisfy(rerun -> assertThat(rerun.finding()).as("%s", rerun).isEqualTo(Rerun.Finding.SAME));

        Backtests backtests = engine.workbench().backtests();
        ModelFiles unchanged = engine.workbench().drafts().files(AUDITOR, new Edition.Deployed(EstService.KEY, 1));
        String run = backtests.start(
                AUDITOR, new Backtests.Order(EstService.KEY, unchanged, Instant.EPOCH, Cases.MOST, false));
        long end = System.nanoTime() + Duration.ofSeconds(120).toNanos();
        while (backtests.run(AUDITOR, run).state() == Backtests.State.RUNNING && System.nanoTime() < end) {
            LockSupport.parkNanos(10_000_000);
        }
        int ended = (int) all.stream().filter(one -> one.ended().isPresent()).count();
        System.out.printf("%d decisions made again, %d cases played again%n", reruns.size(), ended);
        assertThat(ended).isPositive();
        assertThat(backtests.cases(AUDITOR, run)).isEmpty();
        assertThat(backtests.finished(AUDITOR, unchanged)).contains(new Backtests.Summary(ended, 0, 0, 0, 0));
    }
}
