package org.chancery.engine.scenario;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.sandbox.SandboxEngine;
import org.chancery.engine.sandbox.SandboxPool;
import org.chancery.engine.sandbox.SandboxServiceLayer;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.SentenceSyntax;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Runs scenarios in sandbox engines. It reads only the deployed models from the live engine, and writes nothing to it.
 */
public final class DefaultScenarioService implements ScenarioService {

    private static final Failure TOO_SLOW = new ScenarioStepException("scenario.too-slow").toFailure(0, "");

    private final EngineConfig config;
    private final RepositoryService repository;
    private final DefaultModelService models;
    private final SandboxPool<SandboxEngine> sandboxes;

    /** @param repository the live engine's repository, from which the models also come */
    public DefaultScenarioService(
            EngineConfig config,
            RepositoryService repository,
            DefaultModelService models,
            SandboxServiceLayer.Factory serviceFactory) {
        this.config = config;
        this.repository = repository;
        this.models = models;
        this.sandboxes = new SandboxPool<>(others -> new SandboxEngine(config, serviceFactory, others));
    }

    @Override
    public void prepare(Actor actor, ModelFiles files) {
        sandboxes.executeIfIdle(otherDeployments(testSubject(files)), files, engine -> {
            try {
                engine.reset(files);
                return true;
            } catch (ModelRefused reportedOnRun) {
                return false;
            }
        });
    }

    @Override
    public Report run(Actor actor, ModelFiles files, Set<String> chosen, BiPredicate<Result, Integer> shouldContinue) {
        SandboxScenarioRun.TestSubject subject = testSubject(files);
        List<ModelFiles> others = otherDeployments(subject);
        SortedMap<String, ScenarioScript> scenarios = new TreeMap<>();
        files.filterBySuffix(ModelFiles.SCENARIO)
                .forEach((file, text) -> scenarios.put(file, new ScenarioScript(text)));
        scenarios
                .entrySet()
                .removeIf(
                        one -> !chosen.contains(one.getKey()) || one.getValue().definesOnlyDefaults());
        List<Result> results = new ArrayList<>();
        Optional<Failure> fatal = Optional.empty();
        for (Map.Entry<String, ScenarioScript> one : scenarios.entrySet()) {
            Result result = fatal.or(() -> findStaticFailure(one.getValue()))
                    .map(failure -> failed(one.getKey(), failure))
                    .orElseGet(() -> runScenario(others, subject, one.getKey(), one.getValue()));
            results.add(result);
            // skip the rest: rejected files would fail again, and a hung run must not occupy the other sandbox too
            fatal = result.failure().filter(failure -> failure.line() == 0);
            if (!shouldContinue.test(result, scenarios.size() - results.size())) {
                break;
            }
        }
        return new Report(List.copyOf(results), subject.coverage().total());
    }

    /**
     * Runs exercises on a learner's draft, in a sandbox without other services, and returns the names of those that
     * pass. Stops if the files cannot be deployed or a run takes too long.
     *
     * @throws org.chancery.engine.api.EngineException.NotPermitted if the sandboxes stay busy
     */
    public List<String> findSolved(ModelFiles draft, Map<String, LabExercise> exercises) {
        SandboxScenarioRun.TestSubject subject = testSubject(draft);
        List<String> solved = new ArrayList<>();
        for (Map.Entry<String, LabExercise> exercise : exercises.entrySet()) {
            SandboxScenarioRun.TestSubject used =
                    exercise.getValue().needsRecording() ? subject : subject.withoutDefaults();
            for (ScenarioScript attempt : exercise.getValue().attempts(draft)) {
                Optional<Failure> failure =
                        runScenario(List.of(), used, exercise.getKey(), attempt).failure();
                if (failure.isEmpty()) {
                    solved.add(exercise.getKey());
                    break;
                } else if (failure.get().line() == 0) {
                    return solved;
                }
            }
        }
        return solved;
    }

    @Override
    public Set<String> sharedFiles(ModelFiles files) {
        SortedMap<String, String> shared = files.filterBySuffix(ModelFiles.SCENARIO);
        shared.values().removeIf(text -> !new ScenarioScript(text).definesOnlyDefaults());
        return shared.keySet();
    }

    /** Finds failures that need no engine. An empty scenario proves nothing and must not pass. */
    static Optional<Failure> findStaticFailure(ScenarioScript scenario) {
        return scenario.parseError()
                .or(() -> Optional.of(new ScenarioStepException("scenario.empty").toFailure(1, ""))
                        .filter(failure -> scenario.lines().isEmpty()));
    }

    private Result runScenario(
            List<ModelFiles> others, SandboxScenarioRun.TestSubject subject, String file, ScenarioScript scenario) {
        return inSandbox(others, subject, run -> run.execute(file, scenario), failure -> failed(file, failure));
    }

    static Result failed(String file, Failure failure) {
        return new Result(file, Optional.of(failure), Coverage.NONE, 0);
    }

    @Override
    public Playback play(Actor actor, ModelFiles files, String text) {
        return runInteractive(files, text, Optional.empty(), "en");
    }

    @Override
    public Playback record(Actor actor, ModelFiles files, String text, Move action, String languageTag) {
        return runInteractive(files, text, Optional.of(action), languageTag);
    }

    @Override
    public List<DocumentContent> listDocuments(Actor actor, ModelFiles files, String text) {
        SandboxScenarioRun.TestSubject subject = testSubject(files);
        return inSandbox(
                        otherDeployments(subject),
                        subject,
                        run -> run.listDocuments(text),
                        failure -> Optional.<List<DocumentContent>>empty())
                .orElseThrow(() -> new EngineException.NotPermitted("print.scenario-failed", Map.of()));
    }

    private Playback runInteractive(ModelFiles files, String text, Optional<Move> action, String languageTag) {
        SandboxScenarioRun.TestSubject subject = testSubject(files);
        return inSandbox(
                otherDeployments(subject),
                subject,
                run -> run.scene(text, action, languageTag),
                failure ->
                        SandboxScenarioRun.failed(text, failure, config.clock().instant()));
    }

    private <T> T inSandbox(
            List<ModelFiles> others,
            SandboxScenarioRun.TestSubject subject,
            Function<SandboxScenarioRun, T> work,
            Function<Failure, T> failed) {
        return sandboxes
                .<Supplier<T>>execute(others, subject.files(), engine -> {
                    try {
                        T result = work.apply(new SandboxScenarioRun(engine, subject));
                        return () -> result;
                    } catch (ModelRefused rejected) {
                        return () -> failed.apply(ScenarioStepException.causedBy(rejected, "scenario.files-refused")
                                .toFailure(0, ""));
                    } catch (InvalidInput invalid) { // rethrow outside the pool, so that the healthy engine is reused
                        return () -> {
                            throw invalid;
                        };
                    }
                })
                .orElse(() -> failed.apply(TOO_SLOW))
                .get();
    }

    private SandboxScenarioRun.TestSubject testSubject(ModelFiles files) {
        return SandboxScenarioRun.TestSubject.of(files, config.businessCalendar());
    }

    /** Returns the current deployments that the files do not replace. */
    private List<ModelFiles> otherDeployments(SandboxScenarioRun.TestSubject subject) {
        Map<String, ModelRevisionRef.DeployedVersion> byDeployment = new LinkedHashMap<>();
        Set<String> replaced = new HashSet<>();
        for (ProcessDefinition process : repository
                .createProcessDefinitionQuery()
                .withoutTenantId()
                .latestVersion()
                .orderByProcessDefinitionKey()
                .asc()
                .list()) {
            byDeployment.putIfAbsent(
                    process.getDeploymentId(),
                    new ModelRevisionRef.DeployedVersion(process.getKey(), process.getVersion()));
            if (subject.coverage().processes().contains(process.getKey())) {
                replaced.add(process.getDeploymentId());
            }
        }
        byDeployment.keySet().removeAll(replaced);
        return byDeployment.values().stream().map(models::files).toList();
    }

    @Override
    public Phrases phrases(String languageTag) {
        Map<Boolean, List<String>> wordings = ScenarioScript.sentences()
                .collect(Collectors.partitioningBy(
                        SentenceSyntax::isAction,
                        Collectors.flatMapping(
                                sentence -> sentence.wording().templates(languageTag).stream(), Collectors.toList())));
        return new Phrases(wordings.get(true), wordings.get(false));
    }
}
