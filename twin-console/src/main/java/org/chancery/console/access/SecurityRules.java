package org.chancery.console.access;

import com.vaadin.flow.spring.security.VaadinSecurityConfigurer;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.Logins.Way;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;
import org.springframework.http.HttpMethod;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.AuthorizeHttpRequestsConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.config.annotation.web.configurers.SessionManagementConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.authentication.session.ChangeSessionIdAuthenticationStrategy;
import org.springframework.security.web.authentication.session.SessionAuthenticationException;
import org.springframework.security.web.authentication.session.SessionAuthenticationStrategy;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.header.HeaderWriterFilter;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;

/** Defines one filter chain each for API clients, anonymous clients and console users. */
@Configuration(proxyBeanMethods = false)
public class SecurityRules {

    /** API paths that need no authentication. */
    public static final List<String> OPEN_API = List.of(
            "/api/openapi.json",
            "/api/ledger/status",
            "/api/ledger/lawfulness",
            "/api/services/*/in-force",
            "/api/receipts/*",
            "/api/receipts/*/later");

    /** Allows no external sources. Vaadin bootstraps its client with inline code. */
    private static final String CONTENT = "default-src 'self'; script-src 'self' 'unsafe-inline' 'unsafe-eval';"
            + " style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; connect-src 'self';"
            + " object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

    /** Maximum wait after a failover for the new node to catch up with what the user has seen. */
    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    @Bean
    PasswordEncoder passwordEncoder() {
        return Argon2PasswordEncoder.defaultsForSpringSecurity_v5_8();
    }

    @Bean
    LoginThrottle loginThrottle(Clock clock) {
        return new LoginThrottle(clock);
    }

    @Bean
    AuthenticationManager authenticationManager(
            Accounts accounts, PasswordEncoder encoder, LoginThrottle throttle, Environment environment) {
        boolean demo = environment.acceptsProfiles(Profiles.of("demo"));
        return new ProviderManager(new PasswordCheck(accounts, encoder, throttle, demo));
    }

    /**
     * Stateless HTTP Basic for workers and tools. Browsers resend such credentials automatically, so cross-site
     * requests are rejected first.
     */
    @Bean
    @Order(1)
    SecurityFilterChain machineAccess(HttpSecurity http, Texts texts, FailedLogins failed, LoginJournal journal)
            throws Exception {
        DoorAnswer door = new DoorAnswer(texts);
        return http.securityMatcher("/engine-rest/**", "/api/**", "/sparql/**", "/ngsi-ld/**")
                .authorizeHttpRequests(rules -> rules.requestMatchers(OPEN_API.toArray(String[]::new))
                        .permitAll()
                        .requestMatchers(HttpMethod.GET, "/ngsi-ld/v1/jsonldContexts/{name:core|city}")
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .httpBasic(basic -> basic.authenticationEntryPoint((request, response, reason) -> {
                    failed.note(Way.PROGRAM, reason, request);
                    door.commence(request, response, reason);
                }))
                .addFilterAfter(callers(journal), BasicAuthenticationFilter.class)
                .headers(SecurityRules::keepToTls)
                .csrf(AbstractHttpConfigurer::disable)
                .addFilterBefore(new OwnCallersOnly(texts), BasicAuthenticationFilter.class)
                .sessionManagement(SecurityRules::leaveSessionsAlone)
                .build();
    }

    private static Filter callers(LoginJournal journal) {
        return (request, response, chain) -> {
            SignedIn.find()
                    .ifPresent(caller ->
                            journal.called(caller.account().personId(), ClientNetwork.of(request.getRemoteAddr())));
            chain.doFilter(request, response);
        };
    }

    /** Public resources for verifying the log. */
    @Bean
    @Order(2)
    SecurityFilterChain publicAccess(HttpSecurity http) throws Exception {
        return http.securityMatcher(
                        "/checkpoint",
                        "/log.vkey",
                        "/log.keys",
                        "/log.policy",
                        "/officers.vkey",
                        "/tile/**",
                        "/ledgers/**",
                        "/judges.vkey",
                        "/sealing.policy",
                        "/lawfulness/*",
                        "/models/{sha256:[A-Za-z0-9_-]{43}}",
                        "/console/**")
                .authorizeHttpRequests(rules -> rules.anyRequest().permitAll())
                .headers(SecurityRules::keepToTls)
                .csrf(AbstractHttpConfigurer::disable)
                .sessionManagement(SecurityRules::leaveSessionsAlone)
                .build();
    }

    /**
     * Console access: form, passkey or identity provider login that survives node failure, with session fixation
     * protection, CSRF tokens and roles on each view.
     */
    @Bean
    @Order(3)
    SecurityFilterChain personalAccess(
            HttpSecurity http,
            LoginSettings settings,
            LoginTickets tickets,
            OpenLogins open,
            Passkeys passkeys,
            FailedLogins failed,
            Engine engine,
            Clock clock)
            throws Exception {
        LoginJournal journal = failed.journal();
        // not a bean, or Spring would apply the filter to every request
        LastingLogin lasting = new LastingLogin(tickets, open, journal, () -> engine.catchUp(CATCH_UP));
        Optional<ProviderLogin> provider = Optional.of(settings.provider())
                .filter(LoginSettings.Provider::isSet)
                .map(set -> new ProviderLogin(set, tickets.identities(), lasting, journal, clock));
        provider.ifPresent(door -> http.addFilterBefore(door, CsrfFilter.class));
        return http.addFilterBefore(lasting, AnonymousAuthenticationFilter.class)
                .addFilterBefore(new PasskeyLogin(passkeys, lasting, journal), CsrfFilter.class)
                .authorizeHttpRequests(
                        rules -> rules.requestMatchers("/receipts/**").authenticated())
                .with(VaadinSecurityConfigurer.vaadin(), console -> {
                    console.loginView(LoginView.class)
                            .addLogoutHandler(lasting)
                            .anyRequest(AuthorizeHttpRequestsConfigurer.AuthorizedUrl::authenticated);
                    provider.map(ProviderLogin::logout).ifPresent(console::logoutSuccessHandler);
                })
                .formLogin(form -> form.failureHandler((request, response, reason) -> {
                    failed.note(Way.PASSWORD, reason, request);
                    refused(request, response, reason);
                }))
                .sessionManagement(sessions -> sessions.sessionAuthenticationStrategy(afterTheForm(lasting)))
                .headers(SecurityRules::keepToTls)
                .headers(SecurityRules::writeFirst)
                .headers(headers -> headers.referrerPolicy(policy -> policy.policy(ReferrerPolicy.SAME_ORIGIN))
                        .contentSecurityPolicy(content -> content.policyDirectives(CONTENT))
                        .frameOptions(HeadersConfigurer.FrameOptionsConfig::deny)
                        .permissionsPolicyHeader(policy -> policy.policy("camera=(), microphone=(), geolocation=()")))
                .build();
    }

    /** Accepts only the login form: Spring also treats a request whose session closed mid-flight as a login. */
    static SessionAuthenticationStrategy afterTheForm(LastingLogin lasting) {
        return (person, request, response) -> {
            if (!request.getMethod().equals("POST")
                    || !request.getRequestURI().equals(request.getContextPath() + "/login")) {
                throw new SessionAuthenticationException("this session has ended");
            }
            new ChangeSessionIdAuthenticationStrategy().onAuthentication(person, request, response);
            lasting.begin((SignedIn) person.getPrincipal(), Optional.empty(), request, response);
        };
    }

    /**
     * Configures HSTS. Like the session cookie's secure flag, it is sent only for secure requests. Subdomains are
     * excluded, because they may belong to others.
     */
    static void keepToTls(HeadersConfigurer<HttpSecurity> headers) {
        headers.httpStrictTransportSecurity(transport -> transport.includeSubDomains(false));
    }

    /**
     * Creates no session and preserves the id of an existing one. By default, Spring treats each request as a login and
     * changes the id, so an open page in the same browser would lose its session and unsaved input.
     */
    static void leaveSessionsAlone(SessionManagementConfigurer<HttpSecurity> sessions) {
        sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS).sessionFixation(fixation -> fixation.none());
    }

    /** Page responses are committed during a forward, so headers written afterwards would be lost. */
    private static void writeFirst(HeadersConfigurer<HttpSecurity> headers) {
        headers.addObjectPostProcessor(new ObjectPostProcessor<HeaderWriterFilter>() {
            @Override
            public <T extends HeaderWriterFilter> T postProcess(T filter) {
                filter.setShouldWriteHeadersEagerly(true);
                return filter;
            }
        });
    }

    private static void refused(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException reason)
            throws IOException {
        String why = switch (reason) {
            case PasswordCheck.Blocked blocked ->
                "locked=" + blocked.block().scope().name().toLowerCase(Locale.ROOT) + "&minutes="
                        + blocked.block().minutes();
            case PasswordCheck.Busy busy -> "busy";
            default -> "error";
        };
        response.sendRedirect(request.getContextPath() + "/login?" + why);
    }
}
