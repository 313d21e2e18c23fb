package org.chancery.console.security;

import org.chancery.console.account.CurrentUser;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticationException;

/**
 * Verifies the current user's password again on this node. A login alone is not enough for sensitive actions: it is
 * valid on all nodes, so any node could forge one.
 */
public final class PasswordReauthenticator {

    private final AuthenticationManager passwords;

    public PasswordReauthenticator(AuthenticationManager passwords) {
        this.passwords = passwords;
    }

    /** Returns whether the password is the current user's. Failures count towards the login throttle. */
    public boolean verify(String password) {
        try {
            return passwords
                    .authenticate(UsernamePasswordAuthenticationToken.unauthenticated(
                            CurrentUser.get().account().username(), password))
                    .isAuthenticated();
        } catch (AuthenticationException wrong) {
            return false;
        }
    }
}
