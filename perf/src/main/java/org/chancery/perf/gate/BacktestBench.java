package org.chancery.perf.gate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.DecisionReevaluation;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.Timing;

/**
 * {@code bench backtest [CASES]}: measures how many complete business registration cases a backtest simulates per
 * second on a three-voter ledger, and how many of a thousand decisions give the same result when re-run.
 */
public final class BacktestBench {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());
    private static final String TABLE = "est-invoice-quota.dmn";
    private static final int CLIENTS = 8;
    private static final int DECISIONS = 1_000;

    private BacktestBench() {}

    public static void run(int cases) throws Exception {
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "backtest");
        System.out.println(MachineInfo.describe(directory));
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory));
                Engine engine = EngineVariant.startEngine(
                        directory.resolve("engine"), ledgerNode.ledger(), ledgerNode.subjectKeys())) {
            long start = System.nanoTime();
            List<String> numbers = createCases(new RegistrationWorkload(engine.cases(), engine.tasks()), cases);
            System.out.printf(
                    "%d cases of %d records each created in %.0f s%n",
                    cases, RegistrationWorkload.TRANSACTIONS, Timing.secondsSince(start));
            ModelFiles active = engine.service(DraftService.class)
                    .files(ANALYST, new ModelRevisionRef.DeployedVersion(RegistrationWorkload.SERVICE, 1));
            ModelFiles stricter = active.with(Map.of(
                    TABLE, active.texts().get(TABLE).replace(" 70<", " 50<").replace("..70)", "..50)")));
            BacktestService backtests = engine.service(BacktestService.class);
            measure(backtests, "a threshold changed, first run", stricter, cases);
            measure(backtests, "unchanged", active, cases);
            measure(backtests, "a threshold changed", stricter, cases);
            rerun(engine.cases(), numbers);
        }
    }

    /** @return the numbers of the cases */
    private static List<String> createCases(RegistrationWorkload load, int cases) throws Exception {
        return ParallelTasks.run(CLIENTS, cases, index -> {
            int serial = index + 1;
            String number = createCase(load, index % CLIENTS, serial);
            if (serial % 100 == 0) {
                System.out.printf("%d of %d cases created%n", serial, cases);
            }
            return number;
        });
    }

    /** Runs one case, skipping inbox queries because setup already takes far longer than the measurement. */
    private static String createCase(RegistrationWorkload load, int client, int serial) {
        String number = load.submit(client, serial);
        for (int step = 0; step < RegistrationWorkload.TASKS; step++) {
            String task = load.findInCase(client, step, number);
            load.claim(client, step, task);
            load.complete(client, step, task, serial);
        }
        return number;
    }

    /** Re-runs decisions record by record, as an auditor would, until there are enough. */
    private static void rerun(CaseService cases, List<String> numbers) {
        long start = System.nanoTime();
        List<DecisionReevaluation.Finding> found = new ArrayList<>();
        for (int i = 0; i < numbers.size() && found.size() < DECISIONS; i++) {
            String number = numbers.get(i);
            cases.auditTrail(AUDITOR, number).stream()
                    .filter(step -> step.transition().equals("decision"))
                    .map(CaseService.Step::leaf)
                    .distinct()
                    .forEach(leaf ->
                            cases.reevaluateDecisions(AUDITOR, number, leaf).forEach(one -> found.add(one.finding())));
        }
        System.out.printf(
                "%d of %d past decisions re-run to the same result in %.1f s; findings: %s%n",
                Collections.frequency(found, DecisionReevaluation.Finding.SAME),
                found.size(),
                Timing.secondsSince(start),
                Set.copyOf(found));
    }

    private static void measure(BacktestService backtests, String name, ModelFiles files, int cases)
            throws InterruptedException {
        long start = System.nanoTime();
        String id = backtests.start(
                ANALYST, new BacktestService.Request(RegistrationWorkload.SERVICE, files, Instant.EPOCH, cases, false));
        while (backtests.get(ANALYST, id).state() == BacktestService.State.RUNNING) {
            Thread.sleep(10);
        }
        double seconds = Timing.secondsSince(start);
        BacktestService.Summary found =
                backtests.get(ANALYST, id).result().orElseThrow().summary();
        System.out.printf("%s: %.1f s, %.0f cases/s; %s%n", name, seconds, found.cases() / seconds, found);
    }
}
