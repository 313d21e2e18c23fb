package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.UserAccount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

class PasswordLoginTest {

    private static final PasswordEncoder ENCODER = new Argon2PasswordEncoder(16, 32, 1, 1024, 1);

    @TempDir
    Path data;

    private Instant now = Instant.parse("2026-11-23T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @Test
    void accountsOutliveTheProcessAndOnlyTheirOwnerReadsThem() throws Exception {
        AccountStore accounts = new AccountStore(data);
        DemoAccounts.createMissing(accounts, ENCODER);
        String pseudonym = accounts.findByUsername("founder").orElseThrow().personId();

        AccountStore again = new AccountStore(data);
        DemoAccounts.createMissing(again, ENCODER);
        assertThat(again.findByUsername(" Founder ").orElseThrow().personId()).isEqualTo(pseudonym);
        assertThat(again.findByPersonId(pseudonym)).isPresent();
        Path file = data.resolve("accounts.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).doesNotContain(DemoAccounts.PASSWORD);
    }

    @Test
    void aDamagedFileIsReported() throws Exception {
        Files.writeString(data.resolve("accounts.json"), "[{\"username\":");
        assertThatThrownBy(() -> new AccountStore(data))
                .isInstanceOf(AccountStore.InvalidFileException.class)
                .hasMessageContaining("accounts.json");
    }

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
    void demoAccountsAreOfNoUseOutsideTheDemo() throws Exception {
        DemoAccounts.createMissing(new AccountStore(data), ENCODER);
        assertThatThrownBy(() -> logIn(productionProvider(), "admin", DemoAccounts.PASSWORD))
                .isInstanceOf(BadCredentialsException.class);

        Path file = data.resolve("accounts.json");
        String unmarked = Files.readString(file).replaceAll(",\\s*\"demo\" : true", "");
        assertThat(unmarked).doesNotContain("demo\"");
        Files.writeString(file, unmarked);
        assertThat(new AccountStore(data).findByUsername("admin").orElseThrow().demo())
                .isFalse();
        assertThatThrownBy(() -> logIn(productionProvider(), "admin", DemoAccounts.PASSWORD))
                .isInstanceOf(BadCredentialsException.class);

        UserAccount real =
                new UserAccount("liu", ENCODER.encode("secret"), "p-1", Map.of(), "tax", Set.of(), Set.of(), false);
        AccountStore accounts = new AccountStore(data);
        accounts.put(List.of(real));
        assertThat(logIn(productionProvider(), "liu", "secret").isAuthenticated())
                .isTrue();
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

    private PasswordAuthenticationProvider productionProvider() {
        return new PasswordAuthenticationProvider(new AccountStore(data), ENCODER, new LoginThrottle(clock), false);
    }

    private PasswordAuthenticationProvider demoProvider(PasswordEncoder encoder, Duration timeout) {
        AccountStore accounts = new AccountStore(data);
        DemoAccounts.createMissing(accounts, ENCODER);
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
        AccountStore accounts = new AccountStore(data);
        DemoAccounts.createMissing(accounts, ENCODER);
        return new PasswordAuthenticationProvider(accounts, ENCODER, new LoginThrottle(clock), true);
    }

    private static org.springframework.security.core.Authentication logIn(
            PasswordAuthenticationProvider provider, String name, String password) {
        return provider.authenticate(UsernamePasswordAuthenticationToken.unauthenticated(name, password));
    }
}
