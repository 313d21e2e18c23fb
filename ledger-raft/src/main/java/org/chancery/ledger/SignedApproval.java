package org.chancery.ledger;

import java.util.Map;

/**
 * A member's attestation that a user signed in on it proposed or confirmed a membership change. Two members must
 * attest, so that no single member can make a change by writing to the log.
 *
 * @param by the person's pseudonym, specific to this change
 * @param member the attesting member, {@code voter-N}
 * @param signature over the change and the pseudonym, made with the member's identity key (ECDSA with SHA-256, DER,
 *     Base64)
 */
public record SignedApproval(String by, String member, String signature) {

    /** Returns the fields as they appear in records. */
    public Map<String, String> toFields() {
        return Map.of("by", by, "at", member, "signature", signature);
    }
}
