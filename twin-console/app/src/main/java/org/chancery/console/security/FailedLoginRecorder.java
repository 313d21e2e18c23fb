package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.UserAccount;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.AuthenticationException;

/** Records failed password logins in the login audit. */
record FailedLoginRecorder(AccountStore accounts, LoginAuditBuffer journal) {

    /** Records a failure. Missing credentials and a busy node do not count as failures. */
    void record(AuthMethod method, AuthenticationException reason, HttpServletRequest request) {
        boolean blocked = reason instanceof PasswordAuthenticationProvider.BlockedException;
        if (blocked
                || reason instanceof BadCredentialsException
                || reason instanceof ApiAuthenticationManager.InsufficientCredentialsException) {
            String person = Optional.ofNullable(reason.getAuthenticationRequest())
                    .flatMap(attempt -> accounts.findByUsername(attempt.getName()))
                    .map(UserAccount::personId)
                    .orElse("");
            journal.recordFailure(
                    method, blocked ? Outcome.BLOCKED : Outcome.REFUSED, person, ClientNetwork.of(request));
        }
    }
}
