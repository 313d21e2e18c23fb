package org.chancery.console.access;

import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticationException;

/**
 * Verifies the current user's password again on this node. A login alone is not enough for sensitive actions: it is
 * valid on all nodes, so any node could forge one.
 */
public final class Reassurance {

    private final AuthenticationManager passwords;

    public Reassurance(AuthenticationManager passwords) {
        this.passwords = passwords;
    }

    /** Returns whether the password is the current user's. Failures count towards the login throttle. */
    public boolean isOwn(String password) {
        try {
            return passwords
                    .authenticate(UsernamePasswordAuthenticationToken.unauthenticated(
                            SignedIn.current().account().username(), password))
                    .isAuthenticated();
        } catch (AuthenticationException wrong) {
            return false;
        }
    }
}
