package org.chancery.console.security;

import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.springframework.security.core.AuthenticationException;

/**
 * Verifies the current user's password again on this node. A login alone is not enough for sensitive actions: it is
 * valid on all nodes, so any node could forge one.
 */
public final class PasswordReauthenticator {

    private final PasswordAuthenticationProvider passwords;

    public PasswordReauthenticator(PasswordAuthenticationProvider passwords) {
        this.passwords = passwords;
    }

    /** Returns whether the password is the current user's. Failures count towards the login throttle. */
    public boolean verify(String password) {
        try {
            passwords.verifyAgain(CurrentUser.get().account().username(), password);
            return true;
        } catch (AuthenticationException wrong) {
            return false;
        }
    }

    /** @throws EngineException.InvalidInput for the field {@code current}, unless the password is the current user's */
    public void require(String password) {
        if (!verify(password)) {
            throw new EngineException.InvalidInput("current", "password.wrong", Map.of());
        }
    }
}
