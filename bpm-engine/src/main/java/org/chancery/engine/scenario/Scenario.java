package org.chancery.engine.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.Scenarios;

/**
 * A parsed scenario. Each line is a {@linkplain Sentence sentence}, optionally followed by indented form
 * {@linkplain Values values}. Lines that start with {@code #} are comments.
 */
public final class Scenario {

    static final int MOST_STEPS = 1_000;
    static final int LONGEST_SENTENCE = 5_000;

    /** A sentence with its arguments and values. */
    record Line(int number, String text, Sentence sentence, List<String> blanks, Map<String, Object> values) {

        /** Returns an argument; empty if the wording has none at this index. */
        String blank(int index) {
            return index < blanks.size() ? blanks.get(index) : "";
        }

        List<String> words(int index) {
            return blank(index).isBlank()
                    ? List.of()
                    : List.of(blank(index).strip().split("[ ,，、]+"));
        }

        <E extends Enum<E>> E oneOf(int index, Class<E> type) {
            return EnumSet.allOf(type).stream()
                    .filter(constant -> constant.name().equalsIgnoreCase(blank(index)))
                    .findFirst()
                    .orElseThrow(
                            () -> new Unmet("scenario.one-of", "word", blank(index), "words", EnumSet.allOf(type)));
        }
    }

    /** @param service empty for the service under test */
    public record Usual(String service, Map<String, Object> values) {}

    private final List<Line> lines = new ArrayList<>();
    private final Optional<Scenarios.Failure> unreadable;

    /** Never throws. The first syntax error is reported when the scenario runs. */
    public Scenario(String text) {
        unreadable = read(text.replace("\uFEFF", "").lines().iterator());
    }

    private Optional<Scenarios.Failure> read(Iterator<String> text) {
        for (int number = 1; text.hasNext(); number++) {
            String line = text.next();
            try {
                take(number, line);
            } catch (Unmet unmet) {
                String shown = line.strip();
                return Optional.of(unmet.at(number, shown.substring(0, Math.min(shown.length(), LONGEST_SENTENCE))));
            }
        }
        return Optional.empty();
    }

    private void take(int number, String line) {
        if (line.isBlank() || line.strip().startsWith("#")) {
            return;
        }
        if (!Character.isWhitespace(line.charAt(0))) {
            lines.add(sentence(number, line.strip()));
        } else if (!lines.isEmpty() && lines.getLast().sentence().takesValues()) {
            Values.enter(lines.getLast().values(), line.strip());
        } else {
            throw new Unmet("scenario.no-values");
        }
    }

    private Line sentence(int number, String text) {
        if (lines.size() == MOST_STEPS || text.length() > LONGEST_SENTENCE) {
            throw new Unmet("scenario.too-long", "steps", MOST_STEPS, "characters", LONGEST_SENTENCE);
        }
        return Stream.of(Sentence.values())
                .flatMap(sentence -> sentence.blanks(text).stream()
                        .map(blanks -> new Line(number, text, sentence, blanks, new LinkedHashMap<>())))
                .findFirst()
                .orElseThrow(
                        () -> new Unmet("scenario.not-understood", "like", String.join(" · ", Sentence.like(text))));
    }

    List<Line> lines() {
        return Collections.unmodifiableList(lines);
    }

    Optional<Scenarios.Failure> unreadable() {
        return unreadable;
    }

    /** Returns the scenario's 'usual application', if it defines one. */
    public Optional<Usual> usual() {
        return lines.stream()
                .filter(line -> line.sentence() == Sentence.USUAL)
                .findFirst()
                .map(line -> new Usual(line.blank(0), Collections.unmodifiableMap(line.values())));
    }

    /** Returns whether the file only defines the 'usual application' for other files. */
    public boolean isOnlyUsual() {
        return unreadable.isEmpty() && lines.size() == 1 && usual().isPresent();
    }

    /** Returns the 'usual application' of the first file that defines nothing else. */
    public static Optional<Usual> usualIn(Map<String, String> files) {
        return new TreeMap<>(files)
                .values().stream()
                        .map(Scenario::new)
                        .filter(Scenario::isOnlyUsual)
                        .findFirst()
                        .flatMap(Scenario::usual);
    }
}
