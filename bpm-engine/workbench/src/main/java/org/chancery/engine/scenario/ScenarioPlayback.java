package org.chancery.engine.scenario;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;

/** One run of a scenario on a running node, action by action. It never moves the clock. Not thread-safe. */
public final class ScenarioPlayback {

    private static final Duration STEP_POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);

    /** The second code occurs if the step opens while the driver is looking for it, the third until a case opens. */
    private static final Set<String> STEP_UNAVAILABLE =
            Set.of("scenario.not-open", "scenario.not-assignee", "scenario.none-opened");

    /**
     * @param pause how much time the scenario lets pass before it
     * @param step the id of the task that it completes; empty for any other action
     */
    public record Action(ScenarioLine line, Duration pause, String step) {

        public boolean isByStaff() {
            return line.sentence() == ScenarioSentence.DOES;
        }
    }

    private final ScenarioInterpreter interpreter;
    private final Queue<Action> actions = new ArrayDeque<>();

    ScenarioPlayback(ScenarioInterpreter interpreter, List<ScenarioLine> lines) {
        this.interpreter = interpreter;
        Instant now = Instant.EPOCH;
        Instant previous = now;
        for (ScenarioLine line : lines) {
            switch (line.sentence()) {
                case ScenarioSentence.TIME -> {
                    boolean wasSet = !now.equals(Instant.EPOCH);
                    now = interpreter.driver().environment().timeFormat().parse(line.argument(0));
                    previous = wasSet ? previous : now;
                }
                case ScenarioSentence.DAYS -> now = now.plus(Duration.ofDays(Long.parseLong(line.argument(0))));
                case ScenarioSentence.HOURS -> now = now.plus(Duration.ofHours(Long.parseLong(line.argument(0))));
                case ScenarioSentence.MINUTES -> now = now.plus(Duration.ofMinutes(Long.parseLong(line.argument(0))));
                default -> {
                    if (line.sentence().isAction()) {
                        actions.add(new Action(line, Duration.between(previous, now), stepOf(line)));
                        previous = now;
                    }
                }
            }
        }
    }

    private static String stepOf(ScenarioLine line) {
        return switch (line.sentence()) {
            case ScenarioSentence.DOES, ScenarioSentence.PARTY_DOES -> line.argument(1);
            case ScenarioSentence.ANSWERS, ScenarioSentence.ANSWERS_USUAL -> line.argument(0);
            default -> "";
        };
    }

    /** Returns the actions that have not been played. */
    public List<Action> remaining() {
        return List.copyOf(actions);
    }

    /** Returns the ids of the steps that wait for a user or worker in the current case. */
    public List<String> openSteps() {
        return interpreter
                .driver()
                .findCurrentCase()
                .map(ScenarioCase::openSteps)
                .orElse(List.of());
    }

    public boolean isCaseOpen() {
        return interpreter
                .driver()
                .findCurrentCase()
                .filter(current -> current.isRunning())
                .isPresent();
    }

    /**
     * Plays some of the remaining actions, without their pauses.
     *
     * @param share from 0 to 1; at least one action is played
     * @throws RuntimeException if an action fails; the earlier ones stand
     */
    public void play(double share) {
        for (long left = Math.clamp(Math.round(actions.size() * share), 1, actions.size()); left > 0; left--) {
            playNext(STEP_TIMEOUT);
        }
    }

    /**
     * Plays the next action. Its step may follow one that ends in the background, such as a connector's call.
     *
     * @param timeout how long to wait for that step
     * @throws RuntimeException if the action fails; the earlier ones stand
     */
    public void playNext(Duration timeout) {
        ScenarioLine line = actions.remove().line();
        long deadline = System.nanoTime() + timeout.toNanos();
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
