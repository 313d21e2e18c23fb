package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.AccountSecret;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.web.FeatureApi;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.account.UserAccount.Credentials;
import org.chancery.engine.api.account.UserAccount.TokenScope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.password.PasswordEncoder;

class ApiAuthenticationManagerTest {

    private Instant now = Instant.parse("2026-12-28T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private int hashed;
    private final PasswordEncoder encoder = new PasswordEncoder() {
        @Override
        public String encode(CharSequence password) {
            return "hash of " + password;
        }

        @Override
        public boolean matches(CharSequence password, String hash) {
            hashed++;
            return encode(password).equals(hash);
        }
    };
    private final UserAccount liu = InMemoryAccountStore.clerk("liu", encoder.encode("secret"));
    private final InMemoryAccountStore accounts = new InMemoryAccountStore(liu);
    private final ApiAuthenticationManager manager = new ApiAuthenticationManager(
            accounts,
            new PasswordAuthenticationProvider(accounts, encoder, new LoginThrottle(clock), false),
            new SecondFactorService(Set.of(Role.AUDITOR), new PeerBroadcaster(Optional.empty(), List::of), clock),
            List.of(new FeatureApi("/api/books", List.of(), List.of(), List.of("/api/books/*/imports"))),
            clock);

    @Test
    void passwordIsHashedOnceAndStopsWorkingWhenTheAccountChanges() {
        assertThat(List.of(read(basic("secret")), read(basic("secret")))).containsOnly("liu");
        assertThat(hashed).isOne();
        assertThat(read(basic("guess"))).isEqualTo("refused");
        accounts.put(liu.nextGeneration(liu.access(), false));
        assertThat(read(basic("secret"))).isEqualTo("refused");
        accounts.put(liu.with(Credentials.ofPassword(encoder.encode("other"))));
        assertThat(read(basic("secret"))).isEqualTo("refused");
    }

    @Test
    void passwordCannotBypassTheSecondFactor() {
        accounts.put(liu.with(liu.credentials().withTotpSecret("AAAA")));
        assertThat(read(basic("secret"))).isEqualTo("token-required");
        accounts.put(liu.nextGeneration(new Access("tax", Set.of(Role.AUDITOR), Set.of(), ""), true));
        assertThat(read(basic("secret"))).isEqualTo("token-required");
    }

    @Test
    void tokenWorksAsBearerOrBasicUntilItExpires() {
        String token = issue(TokenScope.READ);
        assertThat(List.of(read(basic(token)), read("Bearer " + token))).containsOnly("liu");
        assertThat(read("Bearer " + AccountSecret.generate("liu").text())).isEqualTo("refused");
        assertThat(hashed).isZero();
        now = now.plusSeconds(60);
        assertThat(read("Bearer " + token)).isEqualTo("refused");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /api/cases/1, READ WRITE",
        "POST, /engine-rest/task/1/complete, WRITE",
        "POST, /engine-rest/external-task/fetchAndLock, WRITE WORKER",
        "POST, /engine-rest/engine/east/message, WRITE WORKER",
        "POST, /engine-rest/external-tasks, WRITE",
        "POST, /engine-rest/task/count, READ WRITE",
        "POST, /engine-rest/signal, WRITE WORKER",
        "POST, /api/books/a/imports, WRITE WORKER",
        "POST, /api/books/a/mismatches/imports, WRITE",
        "PUT, /api/ledgers/a, ADMIN",
        "GET, /api/users, ADMIN",
        "POST, /api/nodes/proposals, ADMIN",
        "POST, /api/shards, ADMIN"
    })
    void scopeLimitsTheRequests(String method, String path, String allowed) {
        for (TokenScope scope : TokenScope.values()) {
            assertThat(send(method, path, "Bearer " + issue(scope)))
                    .as(scope.name())
                    .isEqualTo(allowed.contains(scope.name()) ? "liu" : "insufficient-scope");
        }
    }

    private String issue(TokenScope scope) {
        AccountSecret secret = AccountSecret.generate("liu");
        accounts.put(liu.with(liu.credentials()
                .withTokens(List.of(new ApiToken("test", secret.hash(), Set.of(scope), now.plusSeconds(60))))));
        return secret.text();
    }

    private static String basic(String password) {
        return "Basic " + Base64.getEncoder().encodeToString(("liu:" + password).getBytes(StandardCharsets.UTF_8));
    }

    private String read(String authorization) {
        return send("GET", "/api/cases/1", authorization);
    }

    /** Returns the authenticated user's name, or the reason for the refusal. */
    private String send(String method, String path, String authorization) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.setServletPath(path);
        request.addHeader("Authorization", authorization);
        try {
            return manager.authenticate(ApiAuthenticationManager.readCredentials(request))
                    .getName();
        } catch (AuthenticationException e) {
            return e instanceof BadCredentialsException ? "refused" : e.getMessage();
        }
    }
}
