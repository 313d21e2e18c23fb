package org.chancery.engine.spi.scenario;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A line of a scenario: a sentence with its arguments and values. */
public record ScenarioLine(
        int number, String text, SentenceSyntax sentence, List<String> arguments, Map<String, Object> values) {

    /** Returns an argument; empty if the wording has none at this index. */
    public String argument(int index) {
        return index < arguments.size() ? arguments.get(index) : "";
    }

    public List<String> words(int index) {
        return argument(index).isBlank()
                ? List.of()
                : List.of(argument(index).strip().split("[ ,，、]+"));
    }

    /** Returns an indented value as text; empty if it is missing. */
    public String textValue(String key) {
        return Objects.toString(
                ScenarioValueCodec.toFormValues(List.of(), values).get(key), "");
    }

    /** @throws ScenarioStepException if the argument names none of the constants */
    public <E extends Enum<E>> E enumArgument(int index, Class<E> type) {
        return EnumSet.allOf(type).stream()
                .filter(constant -> constant.name().equalsIgnoreCase(argument(index)))
                .findFirst()
                .orElseThrow(() -> new ScenarioStepException(
                        "scenario.one-of", "word", argument(index), "words", EnumSet.allOf(type)));
    }
}
