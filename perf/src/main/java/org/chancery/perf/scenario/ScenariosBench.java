package org.chancery.perf.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;

/**
 * Times the business registration scenarios, from call to coverage report.
 */
public final class ScenariosBench {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final Set<String> LONGEST = Set.of("bank-rejects.scenario");
    private static final int ROUNDS = 5;

    private ScenariosBench() {}

    public static void run() throws IOException {
        LegalClock legalClock = LegalClock.china();
        ServiceBundle registration = ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legalClock);
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                Clock.systemUTC(),
                List.of(registration),
                StandardFieldChecks.all(Clock.systemUTC(), legalClock),
                true);
        Path directory = Files.createTempDirectory("chancery-scenarios");
        System.out.println(MachineInfo.describe(directory));
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory));
                Engine engine = EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())) {
            measure(
                    engine.service(ScenarioService.class),
                    ModelFiles.read(registration.resources()).with(registration.scenarios()));
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private static void measure(ScenarioService scenarios, ModelFiles files) {
        report("preparation, while the tab opens", 1, round -> {
            long start = System.nanoTime();
            scenarios.prepare(ANALYST, files);
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        });
        report("bank-rejects, first run on this node", 1, round -> time(scenarios, files, LONGEST));
        report("bank-rejects again", ROUNDS, round -> time(scenarios, files, LONGEST));
        report("bank-rejects after a change of the model", ROUNDS, round -> {
            String changed = files.texts().get("est.bpmn") + "<!-- " + round + " -->";
            return time(scenarios, files.with(Map.of("est.bpmn", changed)), LONGEST);
        });
        report(
                "all scenarios",
                ROUNDS,
                round -> time(scenarios, files, files.texts().keySet()));
    }

    private static long time(ScenarioService scenarios, ModelFiles files, Set<String> selected) {
        long start = System.nanoTime();
        ScenarioService.Report report = scenarios.run(ANALYST, files, selected, (result, left) -> true);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (report.results().isEmpty() || !report.results().stream().allMatch(ScenarioService.Result::passed)) {
            throw new IllegalStateException("not all scenarios passed: " + report.results());
        }
        return millis;
    }

    private static void report(String label, int rounds, IntFunction<Long> round) {
        System.out.printf(
                "%-42s %s ms%n",
                label, IntStream.range(0, rounds).mapToObj(round).toList());
    }
}
