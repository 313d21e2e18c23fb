package org.chancery.engine.scenario;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;

/** Executes a scenario line by line, stopping at the first failure. */
public final class ScenarioInterpreter {

    private final ScenarioDriver driver;
    private final String service;
    private Optional<ScenarioScript.DefaultApplication> defaults;
    private final Queue<ScenarioLine> pendingSetup = new ArrayDeque<>();
    private final String setupFile;
    private long lastActionLeaf;

    /**
     * @param service the key of the service under test
     * @param defaults the application submitted 'as usual', unless the scenario defines its own
     */
    public ScenarioInterpreter(
            ScenarioDriver driver, String service, Optional<ScenarioScript.DefaultApplication> defaults) {
        this.driver = driver;
        this.service = service;
        this.defaults = defaults;
        this.setupFile = defaults.map(ScenarioScript.DefaultApplication::file).orElse("");
        defaults.ifPresent(shared -> pendingSetup.addAll(shared.setup()));
    }

    /** @return empty if every line passed */
    public Optional<ScenarioService.Failure> run(ScenarioScript scenario) {
        if (scenario.parseError().isPresent()) {
            return scenario.parseError();
        }
        for (ScenarioLine line : scenario.lines()) {
            try {
                execute(line);
            } catch (RuntimeException e) {
                return Optional.of(ScenarioStepException.of(e).toFailure(line.number(), line.text()));
            } catch (StackOverflowError endless) {
                return Optional.of(new ScenarioStepException("scenario.endless").toFailure(line.number(), line.text()));
            }
        }
        return Optional.empty();
    }

    /** Returns the key of the service under test. */
    public String service() {
        return service;
    }

    public ScenarioDriver driver() {
        return driver;
    }

    /** Returns the first leaf that the last action may have appended. */
    long lastActionLeaf() {
        return lastActionLeaf;
    }

    /** Returns the service to apply for if a line names none. */
    String defaultService() {
        return defaults.map(ScenarioScript.DefaultApplication::service)
                .filter(key -> !key.isEmpty())
                .orElse(service);
    }

    Map<String, Object> defaultValues() {
        return defaults.map(ScenarioScript.DefaultApplication::values).orElse(Map.of());
    }

    /** Runs the shared setup first, but only after the scenario has set its time. */
    void execute(ScenarioLine line) {
        while (!pendingSetup.isEmpty()
                && line.sentence() != ScenarioSentence.TIME
                && line.sentence() != ScenarioSentence.USUAL) {
            ScenarioLine setup = pendingSetup.remove();
            try {
                executeOne(setup);
            } catch (RuntimeException failure) {
                throw ScenarioStepException.causedBy(
                        failure,
                        "scenario.setup-failed",
                        "file",
                        setupFile,
                        "line",
                        setup.number(),
                        "text",
                        setup.text());
            }
        }
        executeOne(line);
    }

    private void executeOne(ScenarioLine line) {
        if (line.sentence().isAction()) {
            lastActionLeaf = driver.environment().ledger().head().size();
        }
        switch (line.sentence()) {
            case ScenarioSentence builtIn -> execute(builtIn, line);
            case ScenarioExtension.Sentence added -> {
                added.step().accept(line, new DriverScenarioContext(driver, service));
                if (added.isAction()) {
                    driver.runDueJobs();
                }
            }
            default -> throw new IllegalArgumentException("unknown kind of sentence: " + line.text());
        }
    }

    private void execute(ScenarioSentence sentence, ScenarioLine line) {
        Map<String, Object> values = line.values();
        String applicant = ScenarioActors.APPLICANT.organisation();
        switch (sentence) {
            case USUAL ->
                defaults = Optional.of(new ScenarioScript.DefaultApplication(line.argument(0), values, List.of()));
            case TIME -> driver.setTime(driver.environment().timeFormat().parse(line.argument(0)));
            case DAYS -> advance(Duration.ofDays(number(line)));
            case HOURS -> advance(Duration.ofHours(number(line)));
            case MINUTES -> advance(Duration.ofMinutes(number(line)));
            case VERIFIED -> driver.verifyApplicant(line.argument(0));
            case UNVERIFIED -> driver.verifyApplicant("");
            case SUBMITS_USUAL -> driver.submit(defaultService(), withDefaults(line));
            case SUBMITS -> driver.submit(line.argument(0).isEmpty() ? service : line.argument(0), values);
            case ANSWERS_USUAL ->
                driver.complete(
                        applicant,
                        line.argument(0),
                        withDefaults(line),
                        line.values().keySet()::contains);
            case ANSWERS -> driver.complete(applicant, line.argument(0), values);
            case PARTY_JOINS -> driver.join(line.argument(0));
            case PARTY_DOES -> driver.complete(ScenarioActors.PARTY + line.argument(0), line.argument(1), values);
            case DOES -> driver.complete(line.argument(0), line.argument(1), values);
            case APPLICANT_ATTACHES -> driver.attach(applicant, line.argument(0), line.argument(1));
            case ATTACHES -> driver.attach(line.argument(0), line.argument(1), line.argument(2));
            case WORKS -> driver.completeExternalTask(line.argument(0), values);
            case WORK_FAILS -> driver.failExternalTask(line.argument(0), line.argument(1));
            case MESSAGE -> driver.deliverMessage(line.argument(0), values);
            case PAUSES ->
                driver.changeLegalClock((clock, caseNumber) ->
                        clock.pause(supervisor(line), caseNumber, line.enumArgument(1, SlaPolicy.PauseReason.class)));
            case RESUMES -> driver.changeLegalClock((clock, caseNumber) -> clock.resume(supervisor(line), caseNumber));
            case EXTENDS -> driver.changeLegalClock((clock, caseNumber) -> clock.extend(supervisor(line), caseNumber));
            case OPENED -> driver.selectOpenedCase();
            case BACK -> driver.selectCase(number(line));
            case APPLICATION_REJECTED ->
                assertRejected(
                        line,
                        0,
                        () -> driver.submit(
                                defaultService(),
                                ScenarioValueCodec.override(defaultValues(), values),
                                !line.argument(1).startsWith("identity.")));
            case WARNS ->
                CaseAssertion.assertWords(line.words(2), driver.findWarnings(line.argument(0), line.argument(1)));
            case STEP_REJECTED ->
                assertRejected(line, 2, () -> driver.complete(line.argument(0), line.argument(1), values));
            default ->
                new CaseAssertion(
                                line, driver.currentCase(), driver.environment().timeFormat(), lastActionLeaf)
                        .check(sentence);
        }
    }

    private void advance(Duration time) {
        driver.setTime(driver.environment().clock().instant().plus(time));
    }

    private Map<String, Object> withDefaults(ScenarioLine line) {
        return ScenarioValueCodec.override(
                defaults.orElseThrow(() -> new ScenarioStepException("scenario.no-usual"))
                        .values(),
                line.values());
    }

    private static int number(ScenarioLine line) {
        return Integer.parseInt(line.argument(0));
    }

    private static Actor supervisor(ScenarioLine line) {
        return ScenarioActors.supervisor(line.argument(0));
    }

    /** @param field the index of the argument with the field name; the next argument is the error code */
    private static void assertRejected(ScenarioLine line, int field, Runnable action) {
        try {
            action.run();
        } catch (InvalidInput invalid) {
            ScenarioAssertion.assertEqual(
                    List.of(line.argument(field) + " " + line.argument(field + 1)),
                    invalid.problems().stream()
                            .map(problem -> problem.field() + " " + problem.code())
                            .toList());
            return;
        }
        throw new ScenarioStepException("scenario.accepted");
    }
}
