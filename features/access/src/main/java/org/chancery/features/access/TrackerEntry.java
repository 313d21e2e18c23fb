package org.chancery.features.access;

import java.time.Instant;
import java.util.List;

/**
 * What a person learns about one use of their data. It names no other person.
 *
 * @param department the code of the reader's department; {@code public} for a party, or a visitor with a certificate's code
 * @param channel a {@link org.chancery.engine.spi.disclosure.DataRequest.Channel} in lower case
 * @param register empty for the data of a case
 * @param fields their keys; one that starts with {@code #} is built in
 * @param purpose a declared purpose, the key of a service, or {@code #custody}
 * @param reason the code of a refusal's reason; otherwise empty
 * @param caseNumber empty unless the person is the case's applicant or a party
 * @param definitionIds the models whose texts translate the fields, the purpose and the law
 */
public record TrackerEntry(
        String id,
        Instant at,
        Kind kind,
        String department,
        String channel,
        String register,
        List<String> fields,
        String purpose,
        List<String> legalBasis,
        String reason,
        String caseNumber,
        List<String> definitionIds) {

    public enum Kind {
        READ,
        /** A read without the usual permission, which is then reviewed. */
        EMERGENCY_READ,
        REFUSED,
        CONSENT_GIVEN,
        CONSENT_WITHDRAWN
    }

    /** Returns whether data was shown. */
    public boolean disclosed() {
        return kind == Kind.READ || kind == Kind.EMERGENCY_READ;
    }

    public TrackerEntry withIdAndTime(String otherId, Instant otherTime) {
        return new TrackerEntry(
                otherId,
                otherTime,
                kind,
                department,
                channel,
                register,
                fields,
                purpose,
                legalBasis,
                reason,
                caseNumber,
                definitionIds);
    }

    public TrackerEntry withFields(List<String> others) {
        return new TrackerEntry(
                id,
                at,
                kind,
                department,
                channel,
                register,
                others,
                purpose,
                legalBasis,
                reason,
                caseNumber,
                definitionIds);
    }

    public TrackerEntry refusedFor(String code) {
        return new TrackerEntry(
                id,
                at,
                Kind.REFUSED,
                department,
                channel,
                register,
                fields,
                purpose,
                legalBasis,
                code,
                caseNumber,
                definitionIds);
    }
}
