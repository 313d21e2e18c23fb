package org.chancery.engine.conformance;

import java.util.Set;

/**
 * The result of evaluating an expression on public facts.
 *
 * @param value the value; meaningless if the result is unknown
 * @param missing names of the withheld facts that it needs
 * @param reason code of the reason it could not be evaluated; empty if it could
 */
public record Truth(Object value, Set<String> missing, String reason) {

    public static Truth of(Object value) {
        return new Truth(value, Set.of(), "");
    }

    static Truth missing(Set<String> names) {
        return new Truth(null, names, "withheld");
    }

    static Truth unknown(String reason) {
        return new Truth(null, Set.of(), reason);
    }

    public boolean known() {
        return reason.isEmpty();
    }

    boolean yes() {
        return known() && Boolean.TRUE.equals(value);
    }

    boolean no() {
        return known() && !Boolean.TRUE.equals(value);
    }
}
