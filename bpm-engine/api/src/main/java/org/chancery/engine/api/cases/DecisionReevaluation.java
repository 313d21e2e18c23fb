package org.chancery.engine.api.cases;

import java.util.List;
import java.util.Optional;

/**
 * The result of re-evaluating a case's decision. It uses the DMN file whose hash is in the record, and the
 * variables that the case's records contain or commit to.
 *
 * @param element id of the calling step
 * @param decision the decision id in the file
 * @param model SHA-256 of that file in base64url, as in the record
 * @param inputs in column order
 * @param rules ids of the originally matched rules; like {@code rulesNow}, empty if the user may not see them
 */
public record DecisionReevaluation(
        String element,
        String decision,
        int version,
        String model,
        Finding finding,
        List<Input> inputs,
        List<Output> outputs,
        Optional<List<String>> rules,
        Optional<List<String>> rulesNow) {

    public enum Finding {
        SAME,
        /** The table and inputs match the record but produce a different result. */
        DIFFERENT,
        /** This node's copy of that table version is missing or does not match the record's hash. */
        TABLE_CHANGED,
        /** A value in the record's private part is unreadable or does not match its public commitment. */
        VALUE_CHANGED,
        /** The decision read personal data, or a value that the records do not contain. */
        NOT_COMPUTED
    }

    public enum State {
        /** The value is in the public record. */
        PUBLIC,
        /** The value is in the private part and matches its commitment. */
        PROVEN,
        /** The value matches its commitment, but the user may not see it. */
        WITHHELD,
        /** The value is unreadable or does not match its commitment. */
        CHANGED
    }

    /** @param value empty unless it is public or proven */
    public record Input(String name, State state, String value) {}

    /** @param value empty unless it is public or proven; the same applies to {@code now} */
    public record Output(String name, State state, String value, String now) {}
}
