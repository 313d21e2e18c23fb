package org.chancery.ledger;

import java.util.Optional;

/**
 * A value that a record commits to. The record's {@code set} maps each name to the SHA-256 of salt, name, a zero byte
 * and value (UTF-8), so values can be disclosed selectively.
 *
 * @param transition zero-based index of the transition within its record
 * @param name the name in the record's {@code set}
 * @param opened salt and value; empty if the receipt holder may not or chooses not to disclose them
 */
public record CommittedValue(int transition, String name, Optional<Disclosure> opened) {

    /**
     * The opening of a commitment.
     *
     * @param value the committed value; for a personal field, itself a commitment
     * @param personal the underlying personal field, if disclosed
     */
    public record Disclosure(Salt salt, String value, Optional<PersonalField> personal) {}

    /**
     * A personal field. Its commitment is the base64url HMAC-SHA-256, keyed with the salt, of case number, a zero byte,
     * field, a zero byte and text.
     */
    public record PersonalField(String caseNumber, Salt salt, String text) {}

    /** Returns a copy without salt and value. */
    public CommittedValue withheld() {
        return new CommittedValue(transition, name, Optional.empty());
    }
}
