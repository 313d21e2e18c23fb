package org.chancery.engine.conformance;

import java.util.Map;

/**
 * What an entitled witness knows about one record beyond its public part. The caller has verified the values against
 * the record's commitments.
 *
 * @param variables the withheld variables, by transition index and name
 * @param fields the current personal fields of the record's cases, by case pseudonym and name
 * @param falseCommitments by transition index, a variable whose commitment matches no value in the record
 */
public record DisclosedValues(
        Map<Integer, Map<String, Object>> variables,
        Map<String, Map<String, Object>> fields,
        Map<Integer, String> falseCommitments) {

    /** What an ordinary witness knows. */
    public static final DisclosedValues NONE = new DisclosedValues(Map.of(), Map.of(), Map.of());
}
