package org.chancery.engine.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.Limits;
import org.chancery.engine.Ratings;
import org.chancery.engine.Scenarios;
import org.chancery.engine.scenario.Scenario.Line;

/** Executes a scenario line by line, stopping at the first failure. */
public final class Play {

    private final Office office;
    private final String service;
    private Optional<Scenario.Usual> usual;
    private long actedAt;

    /**
     * @param service the key of the service under test
     * @param usual the application submitted 'as usual', unless the scenario defines its own
     */
    public Play(Office office, String service, Optional<Scenario.Usual> usual) {
        this.office = office;
        this.service = service;
        this.usual = usual;
    }

    /** @return empty if every line passed */
    public Optional<Scenarios.Failure> run(Scenario scenario) {
        if (scenario.unreadable().isPresent()) {
            return scenario.unreadable();
        }
        for (Line line : scenario.lines()) {
            try {
                play(line);
            } catch (RuntimeException e) {
                return Optional.of(Unmet.of(e).at(line.number(), line.text()));
            } catch (StackOverflowError endless) {
                return Optional.of(new Unmet("scenario.endless").at(line.number(), line.text()));
            }
        }
        return Optional.empty();
    }

    Office office() {
        return office;
    }

    /** Returns the first leaf that the last action may have appended. */
    long actedAt() {
        return actedAt;
    }

    /** Returns the service to apply for if a line names none. */
    String usualService() {
        return usual.map(Scenario.Usual::service).filter(key -> !key.isEmpty()).orElse(service);
    }

    Map<String, Object> usualValues() {
        return usual.map(Scenario.Usual::values).orElse(Map.of());
    }

    void play(Line line) {
        if (line.sentence().isAct()) {
            actedAt = office.premises().ledger().head().size();
        }
        Map<String, Object> values = line.values();
        String applicant = Cast.APPLICANT.organisation();
        switch (line.sentence()) {
            case USUAL -> usual = Optional.of(new Scenario.Usual(line.blank(0), values));
            case TIME -> office.clock(office.premises().moments().read(line.blank(0)));
            case DAYS -> pass(Duration.ofDays(number(line)));
            case HOURS -> pass(Duration.ofHours(number(line)));
            case MINUTES -> pass(Duration.ofMinutes(number(line)));
            case OPENS -> office.open(line.blank(0).isEmpty() ? service : line.blank(0), values);
            case FILES_USUAL -> office.file(usualService(), asUsual(line));
            case FILES -> office.file(line.blank(0).isEmpty() ? service : line.blank(0), values);
            case ANSWERS_USUAL -> office.complete(applicant, line.blank(0), asUsual(line));
            case ANSWERS -> office.complete(applicant, line.blank(0), values);
            case DOES -> office.complete(line.blank(0), line.blank(1), values);
            case WORKS -> office.work(line.blank(0), values);
            case WORK_FAILS -> office.failWork(line.blank(0), line.blank(1));
            case MESSAGE -> office.deliver(line.blank(0), values);
            case PAUSES -> office.time((clock, of) -> clock.pause(head(line), of, line.oneOf(1, Limits.Ground.class)));
            case RESUMES -> office.time((clock, of) -> clock.resume(head(line), of));
            case EXTENDS -> office.time((clock, of) -> clock.extend(head(line), of));
            case RATES -> office.rate(line.oneOf(0, Ratings.Grade.class), text(line, "comment"), text(line, "phone"));
            case BACK -> office.turnTo(number(line));
            case FILING_REFUSED ->
                refused(line, 0, () -> office.file(usualService(), Values.over(usualValues(), values)));
            case STEP_REFUSED -> refused(line, 2, () -> office.complete(line.blank(0), line.blank(1), values));
            default -> new Expectation(line, office.current(), office.premises().moments(), actedAt).check();
        }
    }

    private void pass(Duration time) {
        office.clock(office.premises().clock().instant().plus(time));
    }

    private Map<String, Object> asUsual(Line line) {
        return Values.over(
                usual.orElseThrow(() -> new Unmet("scenario.no-usual")).values(), line.values());
    }

    private static int number(Line line) {
        return Integer.parseInt(line.blank(0));
    }

    private static Actor head(Line line) {
        return Cast.supervisor(line.blank(0));
    }

    private static String text(Line line, String key) {
        return Objects.toString(Values.forForm(List.of(), line.values()).get(key), "");
    }

    /** @param field the index of the argument with the field name; the next argument is the error code */
    private static void refused(Line line, int field, Runnable act) {
        try {
            act.run();
        } catch (InvalidInput invalid) {
            Expectation.same(
                    List.of(line.blank(field) + " " + line.blank(field + 1)),
                    invalid.problems().stream()
                            .map(problem -> problem.field() + " " + problem.code())
                            .toList());
            return;
        }
        throw new Unmet("scenario.accepted");
    }
}
