package org.chancery.engine.scenario;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.Cases;
import org.chancery.engine.Scenarios.Move;
import org.chancery.engine.Scenarios.Offer;
import org.chancery.engine.form.FormField;

/**
 * Records an action and its outcome as scenario lines. The action is executed from the generated lines, so the text
 * always matches what was done.
 *
 * @param language the language tag of the output
 */
record Recording(Play play, String language) {

    private static final String INDENT = "    ";

    /** @return the lines, each terminated by a newline */
    String add(Move move) {
        List<String> before = standing();
        List<String> lines = new ArrayList<>(said(move));
        Scenario read = new Scenario(String.join("\n", lines));
        if (read.unreadable().isPresent() || read.lines().size() != 1) {
            throw new Unmet("scenario.value");
        }
        play.play(read.lines().getFirst());
        play.office().filed().ifPresent(seen -> lines.addAll(happened(seen)));
        standing().stream().filter(line -> !before.contains(line)).forEach(lines::add);
        return String.join("\n", lines) + "\n";
    }

    private List<String> said(Move move) {
        return switch (move) {
            case Move.Wait(Instant until) ->
                List.of(say(Sentence.TIME, moments().write(until)));
            case Move.Take(Offer offer, Map<String, Object> values) ->
                Stream.concat(Stream.of(sentence(offer)), entered(offer, values).map(INDENT::concat))
                        .toList();
        };
    }

    private String sentence(Offer offer) {
        return switch (offer.kind()) {
            case APPLICATION -> say(Sentence.FILES, offer.what());
            case TASK -> say(offer.who().isEmpty() ? Sentence.ANSWERS : Sentence.DOES, offer.who(), offer.what());
            case WORK -> say(Sentence.WORKS, offer.what());
            case MESSAGE -> say(Sentence.MESSAGE, offer.what());
        };
    }

    /** Returns the values in form order, omitting read-only fields and those that stay empty. */
    private static Stream<String> entered(Offer offer, Map<String, Object> values) {
        return Office.fields(offer.form()).stream()
                .filter(field -> !field.readOnly())
                .map(FormField::key)
                .filter(key -> !Values.isEmpty(values.get(key))
                        || offer.kind() == Offer.Kind.TASK
                                && values.containsKey(key)
                                && !Values.isEmpty(offer.values().get(key)))
                .flatMap(key -> Values.lines(key, values.get(key)));
    }

    private List<String> happened(PlayedCase seen) {
        List<String> lines = new ArrayList<>();
        List<String> reached = seen.reached(play.actedAt()).stream().distinct().toList();
        lines.add(say(Sentence.REACHED, String.join(" ", reached)));
        seen.rows(play.actedAt())
                .forEach((decision, rows) -> lines.add(say(Sentence.ROWS, decision, String.join(" ", rows))));
        return lines;
    }

    /** Returns assertions for the whole current state. Only the changed ones are written. */
    private List<String> standing() {
        List<String> lines = new ArrayList<>();
        play.office().filed().ifPresent(seen -> {
            Cases.Summary summary = seen.summary();
            lines.add(say(Sentence.STATUS, summary.status().name()));
            lines.add(summary.promised()
                    .map(due -> say(Sentence.PROMISED, moments().write(due)))
                    .orElseGet(() -> say(Sentence.NO_DEADLINE)));
            summary.statutory()
                    .ifPresent(
                            due -> lines.add(say(Sentence.STATUTORY, moments().write(due))));
            lines.add(
                    summary.ended().isPresent()
                            ? say(Sentence.ENDED)
                            : say(Sentence.OPEN, String.join(" ", seen.open())));
        });
        return lines;
    }

    private Moments moments() {
        return play.office().premises().moments();
    }

    private String say(Sentence sentence, String... blanks) {
        return sentence.say(language, blanks);
    }
}
