package org.chancery.console.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DemoCredentials;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.Sha256;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.password.PasswordEncoder;

/**
 * Authenticates by user name and password, for both the login form and HTTP Basic. Outside the demo profile, the
 * public demo password is rejected.
 */
public final class PasswordAuthenticationProvider implements AuthenticationProvider {

    private final AccountStore accounts;
    private final PasswordEncoder encoder;
    private final LoginThrottle throttle;
    private final String dummyHash;
    private final boolean demo;

    /** Limits concurrent password checks, because each needs a lot of memory. */
    private final Semaphore unknownClientPermits = new Semaphore(2, true);

    /** Separate permits, so that staff on a known network do not queue behind unknown clients. */
    private final Semaphore knownClientPermits = new Semaphore(2, true);

    private final Duration timeout;
    private final byte[] cacheKey = AesGcm.randomBytes(32);
    private final Cache<ByteBuffer, Boolean> verified = Caffeine.newBuilder()
            .maximumSize(10_000)
            .expireAfterWrite(Duration.ofMinutes(5))
            .executor(Runnable::run)
            .build();

    /** @param demo whether the demo profile is active */
    public PasswordAuthenticationProvider(
            AccountStore accounts, PasswordEncoder encoder, LoginThrottle throttle, boolean demo) {
        this(accounts, encoder, throttle, demo, Duration.ofSeconds(2));
    }

    /** @param timeout maximum time to wait for other password checks to finish */
    PasswordAuthenticationProvider(
            AccountStore accounts, PasswordEncoder encoder, LoginThrottle throttle, boolean demo, Duration timeout) {
        this.demo = demo;
        this.timeout = timeout;
        this.accounts = accounts;
        this.encoder = encoder;
        this.throttle = throttle;
        this.dummyHash = encoder.encode("nobody");
    }

    /** Thrown if too many checks are running or accounts cannot be read; the attempt was neither checked nor counted. */
    static final class BusyException extends AuthenticationException {

        BusyException() {
            super("busy, try again");
        }
    }

    /** Thrown after too many failures; the attempt was not checked. */
    static final class BlockedException extends LockedException {

        private final transient LoginThrottle.Block block;

        BlockedException(LoginThrottle.Block block) {
            super("too many wrong passwords");
            this.block = block;
        }

        LoginThrottle.Block block() {
            return block;
        }
    }

    /**
     * @throws BlockedException after too many wrong passwords
     * @throws BadCredentialsException if the name or password is wrong; both take the same time
     * @throws BusyException if no permit became available within the timeout
     */
    @Override
    public Authentication authenticate(Authentication attempt) {
        Optional<UserAccount> account = findAccount(attempt.getName());
        boolean ownDevice = attempt.getDetails() instanceof DeviceCookie cookie
                && account.filter(cookie::belongsTo).isPresent();
        String network = ownDevice ? LoginThrottle.OWN_DEVICE : ClientNetwork.of(attempt);
        CurrentUser person =
                new CurrentUser(verify(attempt.getName(), account, String.valueOf(attempt.getCredentials()), network));
        return UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities());
    }

    /** Like {@link #authenticate}, but hashes a password only once in five minutes. API clients send it with every request. */
    UserAccount verifyCached(String username, String password, String network) {
        throwIfBlocked(throttle.findBlock(username, network));
        Optional<UserAccount> account = findAccount(username);
        String hash = account.map(UserAccount::passwordHash).orElse("");
        ByteBuffer digest =
                ByteBuffer.wrap(Sha256.hmac(cacheKey, String.join("\n", network, hash, username, password)));
        if (account.isPresent() && verified.getIfPresent(digest) != null) {
            return account.get();
        }
        UserAccount confirmed = verify(username, account, password, network);
        verified.put(digest, true);
        return confirmed;
    }

    /** Checks the password of a user who is signed in. */
    void verifyAgain(String username, String password) {
        verify(username, findAccount(username), password, LoginThrottle.OWN_SESSION);
    }

    private Optional<UserAccount> findAccount(String username) {
        try {
            return accounts.findByUsername(username)
                    .filter(account ->
                            account.enabled() && !account.passwordHash().isEmpty());
        } catch (EngineException unavailable) {
            throw new BusyException();
        }
    }

    private UserAccount verify(String username, Optional<UserAccount> account, String password, String network) {
        throwIfBlocked(throttle.findBlock(username, network));
        boolean staff = account.filter(found -> !found.access().isCitizen()).isPresent();
        Semaphore permits = staff && throttle.isKnown(username, network) ? knownClientPermits : unknownClientPermits;
        acquire(permits);
        try {
            // Count first, so that parallel attempts cannot exceed the limit.
            throwIfBlocked(throttle.registerAttempt(username, network));
            boolean correct = encoder.matches(
                    password, account.map(UserAccount::passwordHash).orElse(dummyHash));
            if (!correct || account.isEmpty() || !demo && password.equals(DemoCredentials.PASSWORD)) {
                throw new BadCredentialsException("wrong name or password");
            }
        } finally {
            permits.release();
        }
        throttle.recordSuccess(username, network);
        return account.get();
    }

    private static void throwIfBlocked(Optional<LoginThrottle.Block> found) {
        found.ifPresent(block -> {
            throw new BlockedException(block);
        });
    }

    private void acquire(Semaphore permits) {
        try {
            if (!permits.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new BusyException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BusyException();
        }
    }

    @Override
    public boolean supports(Class<?> authentication) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(authentication);
    }
}
