package org.chancery.ledger;

/**
 * The reason why an entry is invalid.
 *
 * @param detail one line of English for operators; no personal data
 */
public record Violation(Rule rule, String detail) {

    /** The kind of rule that an entry breaks. */
    public enum Rule {
        /** It cannot be read, or its parts do not belong together. */
        FORMAT,
        /** It changes the roster without the officers' signatures. */
        ROSTER,
        /** It names a user, but has no valid signature. */
        SIGNATURE,
        /** Its signer acts for another organisation's user. */
        AUTHORITY,
        /** Its rows do not hold the values to which its events commit. */
        VALUES,
        /** The application's rules do not allow its events. */
        EVENTS,
        /** It makes a change that no organisation may make alone. */
        SHARED_CHANGE
    }

    @Override
    public String toString() {
        return rule + ": " + detail;
    }
}
