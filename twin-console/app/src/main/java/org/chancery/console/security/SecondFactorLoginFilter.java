package org.chancery.console.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.UserAccount;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.WebUtils;

/**
 * Holds back a password login that needs a second factor. The session stays anonymous until {@link SecondFactorView} has
 * verified a code and sent the browser to this filter. A login from {@link CodeLoginView} also ends here.
 */
final class SecondFactorLoginFilter extends OncePerRequestFilter {

    static final String PATH = "login/complete";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final SecondFactorService secondFactor;
    private final LoginTicketFilter ticketFilter;

    /**
     * A login whose password or SMS code was correct. If the account changes meanwhile, the resulting ticket is invalid.
     *
     * @param verified whether nothing more is needed
     */
    record PendingLogin(
            UserAccount account,
            AuthMethod method,
            boolean needsSecondFactor,
            Instant expiresAt,
            AtomicBoolean verified) {

        private static final String ATTRIBUTE = "chancery-pending-login";

        static PendingLogin of(UserAccount account, AuthMethod method, SecondFactorService secondFactor) {
            boolean needed = secondFactor.isNeeded(account);
            return new PendingLogin(
                    account, method, needed, secondFactor.now().plus(TIMEOUT), new AtomicBoolean(!needed));
        }

        void store(HttpServletRequest request) {
            HttpSession session = request.getSession();
            request.changeSessionId(); // prevents session fixation
            session.setAttribute(ATTRIBUTE, this);
        }

        static Optional<PendingLogin> find(HttpServletRequest request, Instant now) {
            return Optional.ofNullable((PendingLogin) WebUtils.getSessionAttribute(request, ATTRIBUTE))
                    .filter(pending -> now.isBefore(pending.expiresAt));
        }
    }

    /** Thrown instead of completing a password login. */
    static final class SecondFactorRequiredException extends AuthenticationException {

        private final transient PendingLogin pending;

        private SecondFactorRequiredException(PendingLogin pending) {
            super("a second factor is required");
            this.pending = pending;
        }

        void redirect(HttpServletRequest request, HttpServletResponse response) throws IOException {
            pending.store(request);
            response.sendRedirect(request.getContextPath() + "/second-factor");
        }
    }

    SecondFactorLoginFilter(SecondFactorService secondFactor, LoginTicketFilter ticketFilter) {
        this.secondFactor = secondFactor;
        this.ticketFilter = ticketFilter;
    }

    /** Returns a manager that authenticates only the users whose password is enough. */
    AuthenticationManager guard(AuthenticationManager passwords) {
        return attempt -> {
            Authentication result = passwords.authenticate(attempt);
            UserAccount account = ((CurrentUser) result.getPrincipal()).account();
            if (secondFactor.isNeeded(account)) {
                throw new SecondFactorRequiredException(PendingLogin.of(account, AuthMethod.PASSWORD, secondFactor));
            }
            return result;
        };
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getRequestURI().equals(request.getContextPath() + "/" + PATH);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException {
        Optional<PendingLogin> login = PendingLogin.find(request, secondFactor.now())
                .filter(pending -> pending.verified().getAndSet(false));
        if (login.isPresent()) {
            CurrentUser user =
                    new CurrentUser(login.get().account(), login.get().method());
            ticketFilter.loginAndRedirect(
                    login.get().needsSecondFactor() ? user.confirmSecondFactor(secondFactor.now()) : user,
                    Optional.empty(),
                    request,
                    response);
        } else {
            response.sendRedirect(request.getContextPath() + "/login");
        }
    }
}
