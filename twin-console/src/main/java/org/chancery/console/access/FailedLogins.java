package org.chancery.console.access;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Way;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.AuthenticationException;

/** Records failed password logins in the login audit. */
record FailedLogins(Accounts accounts, LoginJournal journal) {

    /** Records a failure. Missing credentials and a busy node do not count as failures. */
    void note(Way way, AuthenticationException reason, HttpServletRequest request) {
        boolean blocked = reason instanceof PasswordCheck.Blocked;
        if (blocked || reason instanceof BadCredentialsException) {
            String person = Optional.ofNullable(reason.getAuthenticationRequest())
                    .flatMap(attempt -> accounts.byName(attempt.getName()))
                    .map(Account::personId)
                    .orElse("");
            journal.failed(way, blocked ? Outcome.BLOCKED : Outcome.REFUSED, person, ClientNetwork.of(request));
        }
    }
}
