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
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.draft.Analysts;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.throwaway.Above;
import org.chancery.engine.throwaway.ThrowAwayEngine;
import org.chancery.engine.throwaway.Turns;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Runs scenarios in sandbox engines. It reads only the deployed models from the live engine, and writes nothing to it.
 */
public final class ScenarioDesk implements Scenarios {

    private static final Failure TOO_SLOW = new Unmet("scenario.too-slow").at(0, "");

    private final EngineConfig config;
    private final RepositoryService repository;
    private final DeployedModels models;
    private final Turns<ThrowAwayEngine> turns;

    /** @param repository the live engine's repository, from which the models also come */
    public ScenarioDesk(EngineConfig config, RepositoryService repository, DeployedModels models, Above.Maker above) {
        this.config = config;
        this.repository = repository;
        this.models = models;
        this.turns = new Turns<>(others -> new ThrowAwayEngine(config, above, others));
    }

    @Override
    public void prepare(Actor actor, ModelFiles files) {
        Analysts.mayRead(actor);
        turns.takeAlone(others(tried(files)), files, engine -> {
            try {
                engine.begin(files);
                return true;
            } catch (ModelRefused toldToWhoeverPlays) {
                return false;
            }
        });
    }

    @Override
    public Report run(Actor actor, ModelFiles files, Set<String> chosen, BiPredicate<Result, Integer> goOn) {
        Analysts.mayRead(actor);
        Trial.Tried tried = tried(files);
        List<ModelFiles> others = others(tried);
        SortedMap<String, Scenario> scenarios = new TreeMap<>();
        files.ending(ModelFiles.SCENARIO).forEach((file, text) -> scenarios.put(file, new Scenario(text)));
        scenarios
                .entrySet()
                .removeIf(
                        one -> !chosen.contains(one.getKey()) || one.getValue().isOnlyUsual());
        List<Result> results = new ArrayList<>();
        Optional<Failure> hopeless = Optional.empty();
        for (Map.Entry<String, Scenario> one : scenarios.entrySet()) {
            Result result = hopeless.or(() -> unplayable(one.getValue()))
                    .map(failure -> failed(one.getKey(), failure))
                    .orElseGet(() -> play(others, tried, one.getKey(), one.getValue()));
            results.add(result);
            // skip the rest: rejected files would fail again, and a hung run must not occupy the other sandbox too
            hopeless = result.failure().filter(failure -> failure.line() == 0);
            if (!goOn.test(result, scenarios.size() - results.size())) {
                break;
            }
        }
        return new Report(List.copyOf(results), tried.reach().whole());
    }

    @Override
    public Set<String> shared(ModelFiles files) {
        SortedMap<String, String> shared = files.ending(ModelFiles.SCENARIO);
        shared.values().removeIf(text -> !new Scenario(text).isOnlyUsual());
        return shared.keySet();
    }

    /** Finds failures that need no engine. An empty scenario proves nothing and must not pass. */
    private static Optional<Failure> unplayable(Scenario scenario) {
        return scenario.unreadable()
                .or(() -> Optional.of(new Unmet("scenario.empty").at(1, ""))
                        .filter(failure -> scenario.lines().isEmpty()));
    }

    private Result play(List<ModelFiles> others, Trial.Tried tried, String file, Scenario scenario) {
        return inTurn(others, tried, trial -> trial.result(file, scenario), failure -> failed(file, failure));
    }

    private static Result failed(String file, Failure failure) {
        return new Result(file, Optional.of(failure), Coverage.NONE, 0);
    }

    @Override
    public Scene play(Actor actor, ModelFiles files, String text) {
        return scene(actor, files, text, Optional.empty(), "en");
    }

    @Override
    public Scene record(Actor actor, ModelFiles files, String text, Move move, String languageTag) {
        return scene(actor, files, text, Optional.of(move), languageTag);
    }

    private Scene scene(Actor actor, ModelFiles files, String text, Optional<Move> move, String languageTag) {
        Analysts.mayRead(actor);
        Trial.Tried tried = tried(files);
        return inTurn(
                others(tried),
                tried,
                trial -> trial.scene(text, move, languageTag),
                failure -> Trial.failed(text, failure, config.clock().instant()));
    }

    private <T> T inTurn(
            List<ModelFiles> others, Trial.Tried tried, Function<Trial, T> use, Function<Failure, T> failed) {
        return turns.<Supplier<T>>take(others, tried.files(), engine -> {
                    try {
                        T result = use.apply(new Trial(engine, tried));
                        return () -> result;
                    } catch (ModelRefused refused) {
                        return () -> failed.apply(
                                Unmet.because(refused, "scenario.files-refused").at(0, ""));
                    } catch (InvalidInput invalid) { // rethrow outside the pool, so that the healthy engine is reused
                        return () -> {
                            throw invalid;
                        };
                    }
                })
                .orElse(() -> failed.apply(TOO_SLOW))
                .get();
    }

    private Trial.Tried tried(ModelFiles files) {
        return new Trial.Tried(
                files, new Reach(files), Scenario.usualIn(files.ending(ModelFiles.SCENARIO)), config.counting());
    }

    /** Returns the current deployments that the files do not replace. */
    private List<ModelFiles> others(Trial.Tried tried) {
        Map<String, Edition.Deployed> byDeployment = new LinkedHashMap<>();
        Set<String> replaced = new HashSet<>();
        for (ProcessDefinition process : repository
                .createProcessDefinitionQuery()
                .withoutTenantId()
                .latestVersion()
                .orderByProcessDefinitionKey()
                .asc()
                .list()) {
            byDeployment.putIfAbsent(
                    process.getDeploymentId(), new Edition.Deployed(process.getKey(), process.getVersion()));
            if (tried.reach().processes().contains(process.getKey())) {
                replaced.add(process.getDeploymentId());
            }
        }
        byDeployment.keySet().removeAll(replaced);
        return byDeployment.values().stream().map(models::files).toList();
    }

    @Override
    public Phrases phrases(String languageTag) {
        Map<Boolean, List<String>> wordings = Stream.of(Sentence.values())
                .collect(Collectors.partitioningBy(
                        Sentence::isAct,
                        Collectors.flatMapping(
                                sentence -> sentence.wordings(languageTag).stream(), Collectors.toList())));
        return new Phrases(wordings.get(true), wordings.get(false));
    }
}
