package org.chancery.console.access;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

/** Sends a browser to the identity provider and takes it back: the code flow with state, nonce and PKCE (RFC 7636). */
final class ProviderLogin extends OncePerRequestFilter {

    static final String THERE = "/login/provider";
    static final String BACK = "/login/provider/back";

    private static final Logger LOG = LoggerFactory.getLogger(ProviderLogin.class);

    private final IdentityProvider provider;
    private final AuthenticationManager codes;
    private final DefaultOAuth2AuthorizationRequestResolver questions;
    private final HttpSessionOAuth2AuthorizationRequestRepository asked =
            new HttpSessionOAuth2AuthorizationRequestRepository();
    private final Guests guests;
    private final LastingLogin lasting;
    private final LoginJournal journal;

    ProviderLogin(LoginSettings.Provider settings, LastingLogin lasting, LoginJournal journal) {
        this.provider = new IdentityProvider(settings);
        this.codes = provider.codes();
        this.guests = new Guests(settings);
        this.lasting = lasting;
        this.journal = journal;
        this.questions = new DefaultOAuth2AuthorizationRequestResolver(name -> provider.registration(), THERE);
        if (!settings.singleSignOn()) {
            questions.setAuthorizationRequestCustomizer(
                    question -> question.additionalParameters(Map.of("prompt", "login")));
        }
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        if (path.equals(THERE)) {
            send(request, response);
        } else if (path.equals(BACK)) {
            receive(request, response);
        } else {
            chain.doFilter(request, response);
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
        Optional<Account> account = vouched.flatMap(user -> guests.account(user.getSubject(), user.getClaims()));
        if (account.isPresent()) {
            lasting.admit(new SignedIn(account.get(), Way.PROVIDER), Optional.empty(), request, response);
            return;
        }
        String person = vouched.map(user -> guests.pseudonym(user.getSubject())).orElse("");
        journal.failed(Way.PROVIDER, Outcome.REFUSED, person, ClientNetwork.of(request));
        LoginView.tell(
                vouched.isPresent() ? LoginView.Trouble.NO_GRANT : LoginView.Trouble.PROVIDER_REFUSED,
                request,
                response);
    }

    /** Empty unless this very browser was sent there, has not come back before, and brings a code that holds. */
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
            return Optional.of((OidcUser) codes.authenticate(new OAuth2LoginAuthenticationToken(
                            provider.registration(), new OAuth2AuthorizationExchange(question, answer)))
                    .getPrincipal());
        } catch (AuthenticationException refused) {
            // a refusal's own words may quote claims
            String why = refused instanceof OAuth2AuthenticationException told
                    ? told.getError().getErrorCode()
                    : refused.getClass().getSimpleName();
            LOG.warn("A code of the identity provider was not accepted: {}", why);
            return Optional.empty();
        }
    }
}
