package org.chancery.console.security;

import java.util.Map;
import org.chancery.engine.api.EngineException;

/**
 * Checks that an administrator who changes the cluster's membership also has this node's {@link OperatorToken}. Accounts
 * are replicated, so one compromised node could create two administrators and sign in as them on other nodes.
 *
 * @param required false in the demo
 */
public record NodeTokenVerifier(OperatorToken token, boolean required) {

    /** @throws EngineException.NotPermitted if the token is required and is not this node's */
    public void verify(String candidate) {
        if (required && !token.matches(candidate)) {
            throw new EngineException.NotPermitted("nodes.token.wrong", Map.of());
        }
    }
}
