package org.chancery.features.attestations.token;

import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.EngineException;

/** Why a credential, presentation or endorsement is not accepted. Each has the text {@code refusal.CODE}. */
public enum Refusal {
    MALFORMED,
    ALGORITHM,
    SIGNATURE,
    UNKNOWN_ISSUER,
    UNAUTHORISED_ISSUER,
    WRONG_TYPE,
    EXPIRED,
    NOT_YET_VALID,
    REVOKED,
    SUSPENDED,
    STATUS_UNKNOWN,
    /** A disclosed claim is not one that the issuer signed. */
    DISCLOSURE,
    /** Whoever presents it has not proven that they hold its key. */
    KEY_BINDING,
    /** It was made for another request, or has been used. */
    REPLAYED,
    INCOMPLETE,
    /** The same peer has endorsed already. */
    DUPLICATE;

    public static final String PREFIX = "refusal.";

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public EngineException.NotPermitted exception() {
        return new EngineException.NotPermitted(PREFIX + code(), Map.of());
    }

    /** @throws EngineException.NotPermitted with this reason, unless the condition holds */
    public void unless(boolean condition) {
        if (!condition) {
            throw exception();
        }
    }
}
