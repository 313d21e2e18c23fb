package org.chancery.perf.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.ServiceBundle;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.perf.Machine;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.evl.EvlService;
import org.chancery.rules.LegalClock;

/**
 * Times the business registration scenarios, from call to coverage report, on a node that also has service rating
 * deployed.
 */
public final class ScenariosBench {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final Set<String> LONGEST = Set.of("bank-rejects.scenario");
    private static final int ROUNDS = 5;

    private ScenariosBench() {}

    public static void run() throws IOException {
        LegalClock legal = LegalClock.china();
        ServiceBundle est = EstService.bundle(legal);
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                Clock.systemUTC(),
                List.of(EvlService.bundle(legal), est),
                EstChecks.all(Clock.systemUTC(), legal),
                true);
        Path folder = Files.createTempDirectory("chancery-scenarios");
        System.out.println(Machine.told(folder));
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("bench.example/main", folder));
                Engine engine = EngineNode.start(config, quorum.ledger(), quorum.personKeys())) {
            measure(
                    engine.workbench().scenarios(),
                    ModelFiles.read(est.resources()).with(est.scenarios()));
        } finally {
            try (Stream<Path> all = Files.walk(folder)) {
                all.sorted(Comparator.reverseOrder())
                        .forEach(path -> path.toFile().delete());
            }
        }
    }

    private static void measure(Scenarios scenarios, ModelFiles files) {
        tell("making ready, while the tab opens", 1, round -> {
            long begun = System.nanoTime();
            scenarios.prepare(ANALYST, files);
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        });
        tell("bank-rejects, the first of this node", 1, round -> time(scenarios, files, LONGEST));
        tell("bank-rejects again", ROUNDS, round -> time(scenarios, files, LONGEST));
        tell("bank-rejects after a change of the model", ROUNDS, round -> {
            String changed = files.texts().get("est.bpmn") + "<!-- " + round + " -->";
            return time(scenarios, files.with(Map.of("est.bpmn", changed)), LONGEST);
        });
        tell("all of P01", ROUNDS, round -> time(scenarios, files, files.texts().keySet()));
    }

    private static long time(Scenarios scenarios, ModelFiles files, Set<String> chosen) {
        long begun = System.nanoTime();
        Scenarios.Report report = scenarios.run(ANALYST, files, chosen, (result, left) -> true);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        if (report.results().isEmpty() || !report.results().stream().allMatch(Scenarios.Result::passed)) {
            throw new IllegalStateException("not all scenarios passed: " + report.results());
        }
        return millis;
    }

    private static void tell(String what, int rounds, IntFunction<Long> round) {
        System.out.printf(
                "%-42s %s ms%n",
                what, IntStream.range(0, rounds).mapToObj(round).toList());
    }
}
