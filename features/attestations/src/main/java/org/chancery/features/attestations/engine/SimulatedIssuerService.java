package org.chancery.features.attestations.engine;

import org.chancery.engine.api.Permission;

/** Controls the other issuers of a scenario. Only a sandbox has it. */
public interface SimulatedIssuerService {

    /** What an issuer's status list says about all its credentials, or that it does not answer. */
    enum Condition {
        WORKING,
        SUSPENDING,
        REVOKING,
        DOWN
    }

    @Permission(Permission.Check.NODE)
    void setCondition(String issuer, Condition condition);
}
