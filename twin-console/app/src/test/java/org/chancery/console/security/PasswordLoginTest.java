package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.demo.office.DemoAccounts;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

class PasswordLoginTest {

    private static final PasswordEncoder ENCODER = new Argon2PasswordEncoder(16, 32, 1, 1024, 1);

    private Instant now = Instant.parse("2026-11-23T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @Test
    void tooManyWrongPasswordsBlockTheNameForAWhileEvenWithTheRightOne() {
        PasswordAuthenticationProvider provider = demoProvider();
        for (int i = 0; i < LoginThrottle.MAX_PER_PAIR; i++) {
            assertThatThrownBy(() -> logIn(provider, "tax", "guess")).isInstanceOf(BadCredentialsException.class);
        }
        assertThatThrownBy(() -> logIn(provider, "TAX", DemoAccounts.PASSWORD)).isInstanceOf(LockedException.class);
        logIn(provider, "bank", DemoAccounts.PASSWORD);

        now = now.plus(LoginThrottle.WINDOW).plus(Duration.ofSeconds(1));
        assertThat(logIn(provider, "tax", DemoAccounts.PASSWORD).getAuthorities())
                .extracting(Object::toString)
                .containsExactly("ROLE_CLERK");
    }

    @Test
    void unknownUsernameGetsTheSameError() {
        PasswordAuthenticationProvider provider = demoProvider();
        assertThatThrownBy(() -> logIn(provider, "nobody", "nobody")).isInstanceOf(BadCredentialsException.class);
    }

    @Test
    void demoPasswordIsRejectedOutsideTheDemo() {
        InMemoryAccountStore accounts = new InMemoryAccountStore(DemoAccounts.accounts(ENCODER));
        accounts.put(InMemoryAccountStore.clerk("liu", ENCODER.encode("secret")));
        var production = new PasswordAuthenticationProvider(accounts, ENCODER, new LoginThrottle(clock), false);
        assertThatThrownBy(() -> logIn(production, "admin", DemoAccounts.PASSWORD))
                .isInstanceOf(BadCredentialsException.class);
        assertThat(logIn(production, "liu", "secret").isAuthenticated()).isTrue();
    }

    @Test
    void othersBehindTheSameAddressCannotLockOutAUsersOwnBrowser() {
        PasswordAuthenticationProvider provider = demoProvider();
        Authentication own = attemptFromBrowserOf("tax", provider);
        Authentication colleagues = attemptFromBrowserOf("bank", provider);
        for (int i = 0; i < LoginThrottle.MAX_PER_PAIR; i++) {
            assertThatThrownBy(() -> provider.authenticate(attemptFrom("127.0.0.1", "tax", "guess")))
                    .isInstanceOf(BadCredentialsException.class);
        }
        assertThat(provider.authenticate(own).isAuthenticated()).isTrue();
        assertThatThrownBy(() -> provider.authenticate(colleagues)).isInstanceOf(LockedException.class);
    }

    /** Returns an attempt to sign in as "tax" from a browser that the given user has used before. */
    private static Authentication attemptFromBrowserOf(String user, PasswordAuthenticationProvider provider) {
        CurrentUser owner =
                (CurrentUser) logIn(provider, user, DemoAccounts.PASSWORD).getPrincipal();
        MockHttpServletRequest request = new MockHttpServletRequest();
        MockHttpServletResponse response = new MockHttpServletResponse();
        DeviceCookie.issue(owner.account(), request, response);
        request.setCookies(response.getCookies());
        var attempt = UsernamePasswordAuthenticationToken.unauthenticated("tax", DemoAccounts.PASSWORD);
        attempt.setDetails(new DeviceCookie(request));
        return attempt;
    }

    @Test
    void attemptsSideBySideCannotOutrunTheLimit() throws Exception {
        AtomicInteger hashed = new AtomicInteger();
        PasswordAuthenticationProvider provider =
                demoProvider(rejectingEncoder(hashed::incrementAndGet), Duration.ofSeconds(60));
        try (ExecutorService pool = Executors.newFixedThreadPool(40)) {
            for (int i = 0; i < 40; i++) {
                pool.execute(() -> assertThatThrownBy(() -> logIn(provider, "tax", "guess"))
                        .isInstanceOfAny(BadCredentialsException.class, LockedException.class));
            }
        }
        assertThat(hashed).hasValue(LoginThrottle.MAX_PER_PAIR);
    }

    @Test
    void busyRejectionIsNotCountedAsAFailure() throws Exception {
        CountDownLatch inside = new CountDownLatch(2);
        CountDownLatch go = new CountDownLatch(1);
        PasswordAuthenticationProvider provider = demoProvider(
                rejectingEncoder(() -> {
                    inside.countDown();
                    go.await();
                    return 0;
                }),
                Duration.ofMillis(20));
        try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
            var first = pool.submit(() -> logIn(provider, "tax", "guess"));
            var second = pool.submit(() -> logIn(provider, "seal", "guess"));
            assertThat(inside.await(60, TimeUnit.SECONDS)).isTrue();
            for (int i = 0; i <= LoginThrottle.MAX_PER_PAIR; i++) {
                assertThatThrownBy(() -> logIn(provider, "bank", DemoAccounts.PASSWORD))
                        .isInstanceOf(PasswordAuthenticationProvider.BusyException.class);
            }
            go.countDown();
            assertThatThrownBy(first::get).hasCauseInstanceOf(BadCredentialsException.class);
            assertThatThrownBy(second::get).hasCauseInstanceOf(BadCredentialsException.class);
        }
        assertThatThrownBy(() -> logIn(provider, "bank", "guess")).isInstanceOf(BadCredentialsException.class);
    }

    @Test
    void knownClientDoesNotQueueBehindUnknownOnes() throws Exception {
        CountDownLatch inside = new CountDownLatch(2);
        CountDownLatch go = new CountDownLatch(1);
        PasswordEncoder slow = new PasswordEncoder() {
            @Override
            public String encode(CharSequence password) {
                return ENCODER.encode(password);
            }

            @Override
            public boolean matches(CharSequence password, String hash) {
                if (password.toString().equals("guess")) {
                    inside.countDown();
                    try {
                        go.await();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                }
                return ENCODER.matches(password, hash);
            }
        };
        PasswordAuthenticationProvider provider = demoProvider(slow, Duration.ofMillis(20));
        logIn(provider, "bank", DemoAccounts.PASSWORD);
        try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
            pool.execute(() -> assertThatThrownBy(() -> logIn(provider, "made-up-1", "guess"))
                    .isInstanceOf(BadCredentialsException.class));
            pool.execute(() -> assertThatThrownBy(() -> logIn(provider, "made-up-2", "guess"))
                    .isInstanceOf(BadCredentialsException.class));
            try {
                assertThat(inside.await(60, TimeUnit.SECONDS)).isTrue();
                assertThatThrownBy(() -> logIn(provider, "tax", DemoAccounts.PASSWORD))
                        .isInstanceOf(PasswordAuthenticationProvider.BusyException.class);
                assertThat(logIn(provider, "bank", DemoAccounts.PASSWORD).isAuthenticated())
                        .isTrue();
            } finally {
                go.countDown();
            }
        }
    }

    @Test
    void whereACallerComesFromIsTakenFromTheRequest() {
        PasswordAuthenticationProvider provider = demoProvider();
        for (int i = 0; i < LoginThrottle.MAX_PER_PAIR; i++) {
            assertThatThrownBy(() -> provider.authenticate(attemptFrom("192.0.2.1", "tax", "guess")))
                    .isInstanceOf(BadCredentialsException.class);
        }
        assertThatThrownBy(() -> provider.authenticate(attemptFrom("192.0.2.1", "tax", DemoAccounts.PASSWORD)))
                .isInstanceOf(LockedException.class);
        provider.authenticate(attemptFrom("192.0.2.2", "tax", DemoAccounts.PASSWORD));
    }

    private static UsernamePasswordAuthenticationToken attemptFrom(String address, String name, String password) {
        UsernamePasswordAuthenticationToken attempt =
                UsernamePasswordAuthenticationToken.unauthenticated(name, password);
        attempt.setDetails(new WebAuthenticationDetails(address, null));
        return attempt;
    }

    private PasswordAuthenticationProvider demoProvider(PasswordEncoder encoder, Duration timeout) {
        AccountStore accounts = new InMemoryAccountStore(DemoAccounts.accounts(ENCODER));
        return new PasswordAuthenticationProvider(accounts, encoder, new LoginThrottle(clock), true, timeout);
    }

    /** Returns an encoder that rejects every password. */
    private static PasswordEncoder rejectingEncoder(Callable<Integer> onMatch) {
        return new PasswordEncoder() {
            @Override
            public String encode(CharSequence password) {
                return "hash";
            }

            @Override
            public boolean matches(CharSequence password, String hash) {
                try {
                    onMatch.call();
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
                return false;
            }
        };
    }

    private PasswordAuthenticationProvider demoProvider() {
        AccountStore accounts = new InMemoryAccountStore(DemoAccounts.accounts(ENCODER));
        return new PasswordAuthenticationProvider(accounts, ENCODER, new LoginThrottle(clock), true);
    }

    private static org.springframework.security.core.Authentication logIn(
            PasswordAuthenticationProvider provider, String name, String password) {
        return provider.authenticate(UsernamePasswordAuthenticationToken.unauthenticated(name, password));
    }
}
