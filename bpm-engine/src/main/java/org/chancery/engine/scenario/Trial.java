package org.chancery.engine.scenario;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.engine.Cases;
import org.chancery.engine.Counting;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Models;
import org.chancery.engine.Scenarios.Coverage;
import org.chancery.engine.Scenarios.Failure;
import org.chancery.engine.Scenarios.Move;
import org.chancery.engine.Scenarios.Position;
import org.chancery.engine.Scenarios.Result;
import org.chancery.engine.Scenarios.Scene;
import org.chancery.engine.throwaway.ThrowAwayEngine;

/** Runs one scenario in a sandbox engine in which the files are deployed. */
final class Trial {

    private final ThrowAwayEngine engine;
    private final Reach reach;
    private final Premises premises;
    private final Play play;
    private final long firstLeaf;

    /** @throws ModelRefused if the files cannot be deployed */
    Trial(ThrowAwayEngine engine, Tried tried) {
        engine.begin(tried.files());
        this.engine = engine;
        this.reach = tried.reach();
        this.premises = Premises.of(engine, tried.counting());
        this.play = new Play(new Office(premises), service(), tried.usual());
        this.firstLeaf = engine.ledger().head().size();
    }

    /** The inputs shared by all scenarios of a run. */
    record Tried(ModelFiles files, Reach reach, Optional<Scenario.Usual> usual, Optional<Counting> counting) {}

    /** Returns the first process in the files, preferring one that accepts applications. */
    private String service() {
        List<String> offered =
                premises.models().services().stream().map(Models.Service::key).toList();
        return reach.processes().stream()
                .min(Comparator.comparing(key -> !offered.contains(key)))
                .orElse("");
    }

    Result result(String file, Scenario scenario) {
        long begun = System.nanoTime();
        Optional<Failure> failure = run(scenario);
        return new Result(file, failure, reached(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
    }

    private Coverage reached() {
        return reach.in(engine, firstLeaf);
    }

    private Optional<Failure> run(Scenario scenario) {
        return play.run(scenario).map(this::explained);
    }

    private Failure explained(Failure failure) {
        return engine.ranAway() ? new Unmet("scenario.endless").at(failure.line(), failure.text()) : failure;
    }

    /** @throws InvalidInput if the action's values fail form validation */
    Scene scene(String text, Optional<Move> move, String languageTag) {
        Optional<Failure> failure = run(new Scenario(text));
        if (failure.isPresent()) {
            return failed(text, failure.get(), premises.clock().instant());
        }
        try {
            String whole = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
            return scene(whole + move.map(new Recording(play, languageTag)::add).orElse(""));
        } catch (InvalidInput invalid) {
            throw invalid;
        } catch (RuntimeException e) {
            return failed(
                    text, explained(Unmet.of(e).at(0, "")), premises.clock().instant());
        }
    }

    private Scene scene(String text) {
        return new Scene(
                text,
                Optional.empty(),
                premises.clock().instant(),
                play.office().filed().map(this::position),
                new Offers(play).all(),
                new Jobs(premises)
                        .next()
                        .map(due -> due.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES)));
    }

    private Position position(PlayedCase seen) {
        Cases.View view = seen.view();
        Stream<String> flows = seen.trail().stream()
                .flatMap(step -> step.details().get("flows") instanceof List<?> taken
                        ? taken.stream().map(Object::toString)
                        : Stream.of(step.element())
                                .filter(flow -> step.transition().equals("taken")));
        return new Position(
                view.summary(),
                premises.models().diagram(view.definitionId()),
                view.tokens(),
                Stream.concat(seen.reached(0).stream(), flows)
                        .filter(id -> !view.tokens().contains(id))
                        .distinct()
                        .toList());
    }

    static Scene failed(String text, Failure failure, Instant now) {
        return new Scene(text, Optional.of(failure), now, Optional.empty(), List.of(), Optional.empty());
    }
}
