package org.chancery.console.security;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.UserAccount;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.password.PasswordEncoder;

/**
 * Authenticates by user name and password, for both the login form and HTTP Basic. Outside the demo profile, demo
 * accounts and the public demo password are rejected.
 */
public final class PasswordAuthenticationProvider implements AuthenticationProvider {

    private final AccountStore accounts;
    private final PasswordEncoder encoder;
    private final LoginThrottle throttle;
    private final String dummyHash;
    private final boolean demo;

    /** Limits concurrent password checks, because each needs a lot of memory. */
    private final Semaphore unknownClientPermits = new Semaphore(2, true);

    /** Separate permits, so that users on a known network do not queue behind unknown clients. */
    private final Semaphore knownClientPermits = new Semaphore(2, true);

    private final Duration timeout;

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

    /** Thrown if too many checks are running; the attempt was neither checked nor counted. */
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
        String username = attempt.getName();
        String network = ClientNetwork.of(attempt);
        throwIfBlocked(throttle.findBlock(username, network));
        Semaphore permits = throttle.isKnown(username, network) ? knownClientPermits : unknownClientPermits;
        acquire(permits);
        UserAccount account;
        try {
            throwIfBlocked(throttle.registerAttempt(
                    username, network)); // count first, so that parallel attempts cannot exceed the limit
            account = match(username, String.valueOf(attempt.getCredentials()))
                    .orElseThrow(() -> new BadCredentialsException("wrong name or password"));
        } finally {
            permits.release();
        }
        throttle.recordSuccess(username, network);
        CurrentUser person = new CurrentUser(account);
        return UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities());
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

    private Optional<UserAccount> match(String username, String password) {
        Optional<UserAccount> account = accounts.findByUsername(username);
        boolean correct =
                encoder.matches(password, account.map(UserAccount::passwordHash).orElse(dummyHash));
        return account.filter(found -> correct && canSignIn(found, password));
    }

    /** Outside the demo, rejects demo accounts and any account that uses the published demo password. */
    private boolean canSignIn(UserAccount account, String password) {
        return demo || !(account.demo() || password.equals(DemoAccounts.PASSWORD));
    }

    @Override
    public boolean supports(Class<?> authentication) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(authentication);
    }
}
