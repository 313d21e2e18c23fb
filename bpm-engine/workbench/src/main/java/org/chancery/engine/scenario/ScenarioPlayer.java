package org.chancery.engine.scenario;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.SentenceSyntax;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Plays the actions of scenarios on a running node, to create a demo's cases. It skips their checks, their setup and
 * the lines that move the clock.
 */
public record ScenarioPlayer(EngineServices services, ProcessEngine engine, Ledger ledger, Clock clock) {

    private static final Duration JOB_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration STEP_POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);

    /** The second code occurs if the step opens while the driver is looking for it, the third until a case opens. */
    private static final Set<String> STEP_UNAVAILABLE =
            Set.of("scenario.not-open", "scenario.not-assignee", "scenario.none-opened");

    private static final Set<SentenceSyntax> CLOCK_CHANGES =
            Set.of(ScenarioSentence.TIME, ScenarioSentence.DAYS, ScenarioSentence.HOURS, ScenarioSentence.MINUTES);

    /**
     * @param files the pack's scenarios by file name
     * @param share the part of the actions to play, from 0 to 1; at least one is played
     * @param actors returns the user for a name in the scenario
     * @throws RuntimeException if an action fails; the earlier ones stand
     */
    public void play(
            String service, Map<String, String> files, String file, double share, Function<String, Actor> actors) {
        // The node's own executor runs the jobs, so the driver only waits for them.
        ScenarioEnvironment environment = new ScenarioEnvironment(
                services,
                engine,
                ledger,
                Optional.empty(),
                clock,
                time -> {},
                () -> {},
                job -> LockSupport.parkNanos(JOB_POLL_INTERVAL.toNanos()),
                actors);
        ScenarioInterpreter interpreter = new ScenarioInterpreter(
                new ScenarioDriver(environment),
                service,
                ScenarioScript.findSharedDefaults(files)
                        .map(usual ->
                                new ScenarioScript.DefaultApplication(usual.service(), usual.values(), List.of())));
        List<ScenarioLine> actions = new ScenarioScript(files.get(file))
                .lines().stream()
                        .filter(line -> line.sentence().isAction() && !CLOCK_CHANGES.contains(line.sentence()))
                        .toList();
        actions.stream()
                .limit(Math.max(1, Math.round(actions.size() * share)))
                .forEach(line -> executeWhenOpen(interpreter, line));
    }

    /** Waits for the action's step, which may follow one that ends in the background, such as a connector's call. */
    private static void executeWhenOpen(ScenarioInterpreter interpreter, ScenarioLine line) {
        long deadline = System.nanoTime() + STEP_TIMEOUT.toNanos();
        while (true) {
            try {
                interpreter.execute(line);
                return;
            } catch (ScenarioStepException failure) {
                if (!STEP_UNAVAILABLE.contains(failure.code()) || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
                LockSupport.parkNanos(STEP_POLL_INTERVAL.toNanos());
            }
        }
    }
}
