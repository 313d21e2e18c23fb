package org.chancery.features.attestations.engine;

import java.time.Instant;
import org.chancery.engine.api.Permission;

/** Gives steps the present status of a credential, without calling its issuer. */
public interface StoredCredentialService {

    /** @param token the part of a credential that its issuer has signed */
    @Permission(Permission.Check.NODE)
    Status check(String token);

    /**
     * @param code {@code valid}, or a {@link Refusal}'s
     * @param issuer the name in the trust register; empty if it is no longer there
     * @param asOf the status list's time if the credential is valid, and otherwise the present
     */
    record Status(String code, String issuer, Instant asOf) {

        static final String VALID = "valid";
    }
}
