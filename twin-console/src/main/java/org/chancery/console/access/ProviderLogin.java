package org.chancery.console.access;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Way;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.web.filter.OncePerRequestFilter;

/** Implements the OpenID Connect authorisation code flow with state, nonce and PKCE (RFC 7636). */
final class ProviderLogin extends OncePerRequestFilter {

    static final String THERE = "/login/provider";
    static final String BACK = "/login/provider/back";

    /** Token times are in whole seconds, and a provider may run on several machines. */
    static final Duration INEXACT = Duration.ofSeconds(3);

    /** Maximum time between authentication and token issue, for example for a consent screen. */
    private static final Duration LONGEST_STAY = Duration.ofMinutes(5);

    private static final String ASKED_AT = "asked-at";
    private static final Logger LOG = LoggerFactory.getLogger(ProviderLogin.class);

    private final IdentityProvider provider;
    private final AuthenticationManager codes;
    private final DefaultOAuth2AuthorizationRequestResolver questions;
    private final HttpSessionOAuth2AuthorizationRequestRepository asked =
            new HttpSessionOAuth2AuthorizationRequestRepository();
    private final Identities identities;
    private final LastingLogin lasting;
    private final LoginJournal journal;
    private final Clock clock;
    private final boolean singleSignOn;

    /** Prevents an unresponsive provider from blocking all 200 container threads. */
    private final Semaphore places = new Semaphore(32);

    ProviderLogin(
            LoginSettings.Provider settings,
            Identities identities,
            LastingLogin lasting,
            LoginJournal journal,
            Clock clock) {
        this.provider = new IdentityProvider(settings);
        this.codes = provider.codes();
        this.identities = identities;
        this.lasting = lasting;
        this.journal = journal;
        this.clock = clock;
        this.singleSignOn = settings.singleSignOn();
        this.questions = new DefaultOAuth2AuthorizationRequestResolver(name -> provider.registration(), THERE);
        if (!singleSignOn) {
            questions.setAuthorizationRequestCustomizer(this::askAgain);
        }
    }

    /** Returns the logout handler for the same provider. */
    ProviderLogout logout() {
        return new ProviderLogout(provider);
    }

    /** With {@code max_age}, the token must include the authentication time (Core §3.1.2.1). */
    private void askAgain(OAuth2AuthorizationRequest.Builder question) {
        question.additionalParameters(Map.of("prompt", "login", "max_age", "0"));
        question.attributes(Map.of(ASKED_AT, clock.instant()));
    }

    /**
     * Verifies reauthentication, since the user can remove that parameter from the URL. Compares durations, so the
     * provider's clock may differ from ours.
     */
    private boolean wasAskedAgain(OidcUser user, OAuth2AuthorizationRequest question) {
        if (user.getAuthenticatedAt() == null) {
            return false;
        }
        Instant sent = question.getAttribute(ASKED_AT);
        Duration age = Duration.between(user.getAuthenticatedAt(), user.getIssuedAt());
        return age.compareTo(LONGEST_STAY) <= 0
                && !sent.plus(age).minus(INEXACT).isAfter(clock.instant());
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        if (!path.equals(THERE) && !path.equals(BACK)) {
            chain.doFilter(request, response);
            return;
        }
        if (!places.tryAcquire()) {
            LoginView.tell(LoginView.Trouble.PROVIDER_AWAY, request, response);
            return;
        }
        try {
            if (path.equals(THERE)) {
                send(request, response);
            } else {
                receive(request, response);
            }
        } finally {
            places.release();
        }
    }

    private void send(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            OAuth2AuthorizationRequest question = questions.resolve(request, IdentityProvider.NAME);
            asked.saveAuthorizationRequest(question, request, response);
            response.sendRedirect(question.getAuthorizationRequestUri());
        } catch (IdentityProvider.Away away) {
            LOG.warn("The identity provider cannot be used: {}", away.getMessage());
            LoginView.tell(LoginView.Trouble.PROVIDER_AWAY, request, response);
        }
    }

    private void receive(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<OidcUser> vouched = vouched(request, response);
        Optional<Account> account = vouched.flatMap(user -> identities.account(user.getSubject(), user.getClaims()));
        if (account.isPresent()) {
            String token = vouched.get().getIdToken().getTokenValue();
            lasting.admit(new SignedIn(account.get(), Way.PROVIDER, token), Optional.empty(), request, response);
            return;
        }
        String person = vouched.map(user -> identities.guests().pseudonym(user.getSubject()))
                .orElse("");
        journal.failed(Way.PROVIDER, Outcome.REFUSED, person, ClientNetwork.of(request));
        LoginView.tell(
                vouched.map(user -> identities.trouble(user.getSubject(), user.getClaims()))
                        .orElse(LoginView.Trouble.PROVIDER_REFUSED),
                request,
                response);
    }

    /** Returns empty unless this browser started the flow, has not completed it before, and has a valid code. */
    private Optional<OidcUser> vouched(HttpServletRequest request, HttpServletResponse response) {
        OAuth2AuthorizationRequest question = asked.removeAuthorizationRequest(request, response);
        String code = Objects.toString(request.getParameter("code"), "");
        if (question == null || code.isBlank()) {
            return Optional.empty();
        }
        OAuth2AuthorizationResponse answer = OAuth2AuthorizationResponse.success(code)
                .state(request.getParameter("state"))
                .redirectUri(question.getRedirectUri())
                .build();
        try {
            OidcUser user = (OidcUser) codes.authenticate(new OAuth2LoginAuthenticationToken(
                            provider.registration(), new OAuth2AuthorizationExchange(question, answer)))
                    .getPrincipal();
            if (singleSignOn || wasAskedAgain(user, question)) {
                return Optional.of(user);
            }
            LOG.warn("Rejected an authorisation code from the identity provider: auth_time is missing or too old");
            return Optional.empty();
        } catch (AuthenticationException refused) {
            // the exception message may contain claims
            String why = refused instanceof OAuth2AuthenticationException told
                    ? told.getError().getErrorCode()
                    : refused.getClass().getSimpleName();
            LOG.warn("Rejected an authorisation code from the identity provider: {}", why);
            return Optional.empty();
        }
    }
}
