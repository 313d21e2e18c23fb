package org.chancery.engine;

import java.util.List;
import java.util.Optional;

/**
 * A decision of a case, evaluated again: by the DMN file whose hash its record names, from the inputs that the record
 * tells or commits to, and by another evaluator than the one that decided. No input is personal data (ADR 0007), so an
 * erasure takes none away.
 *
 * @param element id of the step that asked
 * @param decision its id in the file
 * @param model SHA-256 of that file, base64url, as the record names it
 * @param inputs in the order of the table's columns
 * @param rules ids of the rows that were hit then; empty if this person may not know, like {@code rulesNow}
 */
public record Rerun(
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
        /** Table and inputs are those of the record, and give another result than it tells. */
        DIFFERENT,
        /** What this node keeps as that version of the table has not the hash that the record names, or is gone. */
        TABLE_CHANGED,
        /** A value in the record's sealed part is not the one that its public part commits to, or cannot be read. */
        VALUE_CHANGED,
        /** The table uses FEEL beyond what the second evaluator computes. */
        NOT_COMPUTED
    }

    public enum State {
        /** It stands in the public record. */
        PUBLIC,
        /** It stands in the sealed part, and fits its commitment. */
        PROVEN,
        /** The same, but this person may not see it. */
        WITHHELD,
        /** It does not fit its commitment, or cannot be read. */
        CHANGED
    }

    /** @param value empty unless it is public or proven */
    public record Input(String name, State state, String value) {}

    /** @param value empty unless it is public or proven, like what it is {@code now} */
    public record Output(String name, State state, String value, String now) {}
}
