package org.chancery.ledger;

import java.util.Optional;

/**
 * The reason why an entry is invalid.
 *
 * @param detail one line of English for operators; no personal data
 * @param executor the organisation that has executed and signed the entry; empty if its signature does not show one
 */
public record Violation(Rule rule, String detail, Optional<String> executor) {

    /** The kind of rule that an entry breaks. */
    public enum Rule {
        /** It cannot be read, or its parts do not belong together. */
        FORMAT,
        /** It changes the roster without the officers' signatures. */
        ROSTER,
        /** It names a user, but has no valid signature. */
        SIGNATURE,
        /** It acts for another organisation's user, or changes what belongs to another. */
        AUTHORITY,
        /** Its rows do not hold the values to which its events commit. */
        VALUES,
        /** A database would refuse its rows, or they differ from its events. */
        ROWS,
        /** Another entry has changed one of its rows since it was executed. */
        CONFLICT,
        /** The application's rules do not allow its events. */
        EVENTS,
        /** It makes a shared change that the roster does not approve. The detail is the line that would. */
        APPROVAL,
        /** Its time is not that of the other organisations. */
        TIME,
        /** It makes a change that no organisation may make. */
        SHARED_CHANGE,
        /** Another voter has it in a place where this one has a different entry. */
        FORK
    }

    public Violation(Rule rule, String detail) {
        this(rule, detail, Optional.empty());
    }

    @Override
    public String toString() {
        return rule + ": " + detail;
    }
}
