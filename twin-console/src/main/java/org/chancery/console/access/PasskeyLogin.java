package org.chancery.console.access;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Way;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.WebUtils;

/**
 * Verifies the response to the challenge that the login page stored in the session. The challenge prevents login CSRF,
 * so no further token is needed.
 */
final class PasskeyLogin extends OncePerRequestFilter {

    static final String CHALLENGE = "chancery-passkey-challenge";

    private static final String PATH = "/login/passkey";

    private final Passkeys passkeys;
    private final LastingLogin lasting;
    private final LoginJournal journal;

    PasskeyLogin(Passkeys passkeys, LastingLogin lasting, LoginJournal journal) {
        this.passkeys = passkeys;
        this.lasting = lasting;
        this.journal = journal;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("POST") || !request.getRequestURI().equals(request.getContextPath() + PATH);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String answer = Objects.toString(request.getParameter("answer"), "");
        Passkeys.Attempt attempt;
        try {
            attempt = taken(request).map(asked -> passkeys.check(asked, answer)).orElse(Passkeys.Attempt.NOBODYS);
        } catch (EngineException unreadable) {
            LoginView.tell(LoginView.Trouble.PASSKEYS_AWAY, request, response);
            return;
        }
        if (attempt.use().isPresent()) {
            lasting.admit(new SignedIn(attempt.owner().orElseThrow(), Way.PASSKEY), attempt.use(), request, response);
        } else {
            String person = attempt.owner().map(Account::personId).orElse("");
            journal.failed(Way.PASSKEY, Outcome.REFUSED, person, ClientNetwork.of(request));
            LoginView.tell(LoginView.Trouble.PASSKEY_REFUSED, request, response);
        }
    }

    private static Optional<PasskeyChallenge> taken(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        if (session == null) {
            return Optional.empty();
        }
        synchronized (WebUtils.getSessionMutex(session)) {
            Optional<PasskeyChallenge> asked = Optional.ofNullable((PasskeyChallenge) session.getAttribute(CHALLENGE));
            session.removeAttribute(CHALLENGE);
            return asked;
        }
    }
}
