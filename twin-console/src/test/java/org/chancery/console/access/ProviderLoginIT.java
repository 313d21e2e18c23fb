package org.chancery.console.access;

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
import org.chancery.console.NodeScript;
import org.chancery.engine.Actor.Role;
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
class ProviderLoginIT {

    private static final String REFUSED = "/login?trouble=PROVIDER_REFUSED";

    @TempDir
    Path folder;

    private volatile Instant now = Instant.parse("2026-12-18T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    /** The provider's cookies, by name; the browser keeps them after a local logout. */
    private final Map<String, String> cookies = new HashMap<>();

    @AfterEach
    void leave() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void theNextOneAtACounterIsNotLetInAsTheLast() throws Exception {
        try (NodeScript provider = new NodeScript("provider.js")) {
            String issuer = provider.heard("at");
            provider.tell("http://localhost" + ProviderLogin.BACK);
            provider.heard("serving");
            ProviderLogin door = door(issuer, false);
            assertThat(visit(door, address -> address, Duration.ofMinutes(2))).isEqualTo("/");

            UnaryOperator<String> unasked = address -> address.replaceAll("&(prompt|max_age)=[^&]*", "");
            assertThat(visit(door, unasked, Duration.ZERO)).isEqualTo(REFUSED);

            Thread.sleep(ProviderLogin.INEXACT.plusSeconds(1)); // the provider's clock cannot be controlled
            assertThat(visit(door, address -> unasked.apply(address) + "&max_age=86400", Duration.ZERO))
                    .isEqualTo(REFUSED);

            assertThat(visit(door(issuer, true), address -> address, Duration.ZERO))
                    .isEqualTo("/");
            isOnePersonByEitherWay(issuer);
        }
    }

    /** Otherwise one user could review with one login method and approve with the other. */
    private void isOnePersonByEitherWay(String issuer) throws Exception {
        String file = """
                [{"username": "a.tursun", "passwordHash": "hash", "personId": "p-tursun", "names": {},
                  "organisation": "amr", "roles": ["CLERK"], "groups": ["amr"]%s}]""";
        Files.writeString(folder.resolve("accounts.json"), file.formatted(""));
        assertThat(visit(door(issuer, true), address -> address, Duration.ZERO)).endsWith("NOT_LINKED");

        Files.writeString(folder.resolve("accounts.json"), file.formatted(", \"providerSubject\": \"aygul\""));
        assertThat(visit(door(issuer, true), address -> address, Duration.ZERO)).isEqualTo("/");
        assertThat(SignedIn.actor().personId()).isEqualTo("p-tursun");
        assertThat(SignedIn.current().isGuest()).isFalse();
    }

    private ProviderLogin door(String issuer, boolean singleSignOn) throws Exception {
        LoginSettings.Provider settings = new LoginSettings.Provider(
                issuer,
                "chancery",
                Files.writeString(folder.resolve("secret"), "only for this test"),
                "",
                singleSignOn,
                List.of(new LoginSettings.Grant("realm:clerk", Set.of(Role.CLERK), "amr", Set.of("amr"))));
        OtherNodes none = new OtherNodes(Optional.empty(), List::of);
        Duration idle = Duration.ofMinutes(30);
        LoginTickets tickets = new LoginTickets(
                new AtTwoNodes.Sealed(),
                new Accounts(folder),
                new Guests(settings),
                new EndedLogins(none, ticket -> false, clock, idle),
                clock,
                new LoginTickets.Limits(idle, idle),
                false);
        LoginJournal journal = new LoginJournal(report -> {}, "voter", clock);
        LastingLogin lasting = new LastingLogin(tickets, new OpenLogins(tickets, none, journal, 0), journal, () -> {});
        return new ProviderLogin(settings, tickets.identities(), lasting, journal, clock);
    }

    /** @return the final redirect URL */
    private String visit(ProviderLogin door, UnaryOperator<String> edit, Duration stay) throws Exception {
        MockHttpServletRequest there = new MockHttpServletRequest("GET", ProviderLogin.THERE);
        URI returned = atTheProvider(URI.create(edit.apply(sentTo(door, there))));
        assertThat(returned.getQuery()).contains("code=");
        now = now.plus(stay);
        MockHttpServletRequest back = new MockHttpServletRequest("GET", ProviderLogin.BACK);
        back.setSession(there.getSession());
        back.setParameters(UriComponentsBuilder.fromUriString("?" + returned.getQuery())
                .build()
                .getQueryParams()
                .toSingleValueMap());
        return sentTo(door, back);
    }

    private static String sentTo(ProviderLogin door, MockHttpServletRequest request) throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        door.doFilter(request, response, new MockFilterChain());
        return response.getRedirectedUrl();
    }

    private URI atTheProvider(URI first) throws Exception {
        URI next = first;
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            while (!next.getPath().equals(ProviderLogin.BACK)) {
                HttpRequest.Builder request =
                        HttpRequest.newBuilder(next).header("Cookie", String.join("; ", cookies.values()));
                if (next.getPath().startsWith("/interaction/")) {
                    request.POST(BodyPublishers.ofString("who=aygul"));
                }
                HttpResponse<String> answer = http.send(request.build(), BodyHandlers.ofString());
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(303);
                for (String cookie : answer.headers().allValues("Set-Cookie")) {
                    cookies.put(cookie.split("=")[0], cookie.split(";")[0]);
                }
                next = next.resolve(answer.headers().firstValue("Location").orElseThrow());
            }
        }
        return next;
    }
}
