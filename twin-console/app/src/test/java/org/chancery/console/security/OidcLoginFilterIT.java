package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.console.NodeJsProcess;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.security.FederatedIdentityResolver.LinkRequest;
import org.chancery.engine.api.Actor.Role;
import org.chancery.ledger.MemberScope;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A user at a shared computer edits the authorisation URL of a real provider that still has the previous user's
 * session.
 */
@Requires(Tool.NODE)
@Tag(Suite.INTEROP)
class OidcLoginFilterIT {

    private static final String REJECTED = "/login?trouble=PROVIDER_REFUSED";

    @TempDir
    Path directory;

    private final InMemoryAccountStore accounts = new InMemoryAccountStore();

    private volatile Instant now = Instant.parse("2026-12-18T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    /** The provider's cookies, by name; the browser keeps them after a local logout. */
    private final Map<String, String> cookies = new HashMap<>();

    @AfterEach
    void clearSecurityContext() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void nextOneAtACounterIsNotLetInAsTheLast() throws Exception {
        try (NodeJsProcess provider = new NodeJsProcess("provider.js")) {
            String issuer = provider.awaitLine("at");
            provider.sendLine("http://localhost" + OidcLoginFilter.CALLBACK_PATH);
            provider.awaitLine("serving");
            OidcLoginFilter filter = createFilter(issuer, false);
            assertThat(logIn(filter, address -> address, Duration.ofMinutes(2))).isEqualTo("/");

            UnaryOperator<String> withoutPrompt = address -> address.replaceAll("&(prompt|max_age)=[^&]*", "");
            assertThat(logIn(filter, withoutPrompt, Duration.ZERO)).isEqualTo(REJECTED);

            Thread.sleep(OidcLoginFilter.CLOCK_TOLERANCE.plusSeconds(1)); // the provider's clock cannot be controlled
            assertThat(logIn(filter, address -> withoutPrompt.apply(address) + "&max_age=86400", Duration.ZERO))
                    .isEqualTo(REJECTED);

            assertThat(logIn(createFilter(issuer, true), address -> address, Duration.ZERO))
                    .isEqualTo("/");
            assertSameIdentityForBothMethods(issuer);
            assertSecondFactorIsRequired(issuer);
        }
    }

    /** Otherwise one user could review with one login method and approve with the other. */
    private void assertSameIdentityForBothMethods(String issuer) throws Exception {
        accounts.put(InMemoryAccountStore.clerk("a.tursun", "hash"));
        assertThat(logIn(createFilter(issuer, true), address -> address, Duration.ZERO))
                .endsWith("NOT_LINKED");

        assertThat(link(
                        issuer,
                        new LinkRequest("p-a.tursun", 0),
                        address -> address.replaceAll("&(prompt|max_age)=[^&]*", "")))
                .as("the provider's session of the browser's previous user")
                .isEqualTo(REJECTED);
        assertThat(link(issuer, new LinkRequest("p-a.tursun", -1), address -> address))
                .as("asked for before a reset")
                .endsWith("LINK_REFUSED");
        assertThat(link(issuer, new LinkRequest("p-a.tursun", 0), address -> {
                    now = now.plus(Duration.ofMinutes(3));
                    return address;
                }))
                .as("abandoned")
                .isEqualTo(REJECTED);
        assertThat(link(issuer, new LinkRequest("p-a.tursun", 0), address -> address))
                .isEqualTo("/");
        assertThat(logIn(createFilter(issuer, true), address -> address, Duration.ZERO))
                .isEqualTo("/");
        assertThat(CurrentUser.actor().personId()).isEqualTo("p-a.tursun");
        assertThat(FederatedAccounts.isFederated(CurrentUser.get())).isFalse();
    }

    private String link(String issuer, LinkRequest request, UnaryOperator<String> edit) throws Exception {
        MockHttpServletRequest start = new MockHttpServletRequest("GET", OidcLoginFilter.LOGIN_PATH);
        start.getSession().setAttribute(OidcLoginFilter.LINK, request);
        return logIn(createFilter(issuer, true), start, edit, Duration.ZERO);
    }

    private void assertSecondFactorIsRequired(String issuer) throws Exception {
        Set<Role> clerks = Set.of(Role.CLERK);
        assertThat(logIn(createFilter(issuer, false, clerks, ""), address -> address, Duration.ZERO))
                .endsWith("PROVIDER_SINGLE_FACTOR");
        OidcLoginFilter filter = createFilter(issuer, false, clerks, "two-factors");
        assertThat(logIn(filter, address -> address.replace("two-factors", "password"), Duration.ZERO))
                .endsWith("PROVIDER_SINGLE_FACTOR");
        assertThat(logIn(filter, address -> address, Duration.ZERO)).isEqualTo("/");
    }

    private OidcLoginFilter createFilter(String issuer, boolean singleSignOn) throws Exception {
        return createFilter(issuer, singleSignOn, Set.of(), "");
    }

    private OidcLoginFilter createFilter(String issuer, boolean singleSignOn, Set<Role> secondFactorRoles, String acr)
            throws Exception {
        LoginProperties.Provider settings = new LoginProperties.Provider(
                issuer,
                "chancery",
                Files.writeString(directory.resolve("secret"), "only for this test"),
                "",
                singleSignOn,
                "",
                acr,
                List.of(new LoginProperties.Grant("realm:clerk", Set.of(Role.CLERK), "amr", Set.of("amr"))));
        PeerBroadcaster none = new PeerBroadcaster(Optional.empty(), List::of);
        Duration idle = Duration.ofMinutes(30);
        LoginTicketService tickets = new LoginTicketService(
                new TwoNodeLoginFixture.FakeGroupCipher(),
                accounts,
                new FederatedAccounts(settings, MemberScope.ALL::personId),
                new LoginStatusTracker(none, ticket -> false, ticket -> false, clock, idle),
                clock,
                new LoginTicketService.Limits(idle, idle),
                false);
        LoginAuditBuffer journal = new LoginAuditBuffer(report -> {}, "voter", clock);
        LoginTicketFilter ticketFilter =
                new LoginTicketFilter(tickets, new LoginSessionRegistry(tickets, none, journal, 0), journal, () -> {});
        return new OidcLoginFilter(settings, secondFactorRoles, tickets.identities(), ticketFilter, journal, clock);
    }

    /** @return the final redirect URL */
    private String logIn(OidcLoginFilter filter, UnaryOperator<String> edit, Duration elapsed) throws Exception {
        return logIn(filter, new MockHttpServletRequest("GET", OidcLoginFilter.LOGIN_PATH), edit, elapsed);
    }

    private String logIn(
            OidcLoginFilter filter, MockHttpServletRequest start, UnaryOperator<String> edit, Duration elapsed)
            throws Exception {
        URI returned = followProviderRedirects(URI.create(edit.apply(redirectUrl(filter, start))));
        assertThat(returned.getQuery()).contains("code=");
        now = now.plus(elapsed);
        MockHttpServletRequest callback = new MockHttpServletRequest("GET", OidcLoginFilter.CALLBACK_PATH);
        callback.setSession(start.getSession());
        callback.setParameters(UriComponentsBuilder.fromUriString("?" + returned.getQuery())
                .build()
                .getQueryParams()
                .toSingleValueMap());
        return redirectUrl(filter, callback);
    }

    private static String redirectUrl(OidcLoginFilter filter, MockHttpServletRequest request) throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        filter.doFilter(request, response, new MockFilterChain());
        return response.getRedirectedUrl();
    }

    private URI followProviderRedirects(URI first) throws Exception {
        URI next = first;
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            while (!next.getPath().equals(OidcLoginFilter.CALLBACK_PATH)) {
                HttpRequest.Builder request =
                        HttpRequest.newBuilder(next).header("Cookie", String.join("; ", cookies.values()));
                if (next.getPath().startsWith("/interaction/")) {
                    request.POST(BodyPublishers.ofString("who=aygul"));
                }
                HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
                for (String cookie : response.headers().allValues("Set-Cookie")) {
                    cookies.put(cookie.split("=")[0], cookie.split(";")[0]);
                }
                next = next.resolve(response.headers().firstValue("Location").orElseThrow());
            }
        }
        return next;
    }
}
