package org.chancery.console.security;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DemoCredentials;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.value.TypedText;
import org.chancery.ledger.Sha256;

/**
 * Decides who needs a second factor, and verifies the codes of authenticator apps (RFC 6238: six digits, 30 seconds,
 * HMAC-SHA-1). A code works once on all reachable nodes. No quorum is needed. Thread-safe.
 */
public final class SecondFactorService {

    static final int MAX_FAILURES_PER_HOUR = 10;

    private static final String TOPIC = "code-used";
    private static final TimeBasedOneTimePasswordGenerator TOTP = new TimeBasedOneTimePasswordGenerator();

    private final Set<Actor.Role> requiredFor;
    private final PeerBroadcaster peers;
    private final Clock clock;
    private final SlidingWindowCounter failures =
            new SlidingWindowCounter(MAX_FAILURES_PER_HOUR, Duration.ofHours(1), 100_000);
    private final Cache<String, Boolean> usedCodes = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(5))
            .executor(Runnable::run)
            .build();

    SecondFactorService(Set<Actor.Role> requiredFor, PeerBroadcaster peers, Clock clock) {
        this.requiredFor = requiredFor;
        this.peers = peers;
        this.clock = clock;
        peers.registerHandler(TOPIC, use -> {
            usedCodes.put(new String(use, StandardCharsets.UTF_8), true);
            return new byte[0];
        });
    }

    /** Returns whether the account's password alone is not enough, because of its roles or by the user's choice. */
    boolean isNeeded(UserAccount account) {
        return !account.credentials().totpSecret().isEmpty() || isRequiredByRole(account);
    }

    boolean isRequiredByRole(UserAccount account) {
        return !Collections.disjoint(requiredFor, account.access().roles());
    }

    Instant now() {
        return clock.instant();
    }

    static String newSecret() {
        return new Base32().encodeToString(AesGcm.randomBytes(20));
    }

    /**
     * Accepts the current code, or the previous one if it has only just expired or the phone's clock is slow.
     *
     * @throws EngineException.InvalidInput for the field {@code code} if it is wrong or used, or after too many failures
     */
    synchronized void verify(String personId, String secret, String code) {
        Instant now = now();
        failures.retryAfter(personId, now).ifPresent(wait -> {
            throw new EngineException.InvalidInput("code", "code.blocked", Map.of("minutes", wait.toMinutes() + 1));
        });
        byte[] digits = TypedText.toCode(code).getBytes(StandardCharsets.UTF_8);
        for (Instant time : List.of(now, now.minus(TOTP.getTimeStep()))) {
            String use = Sha256.base64Url(
                    secret + " " + time.getEpochSecond() / TOTP.getTimeStep().toSeconds());
            if (MessageDigest.isEqual(codeAt(secret, time).getBytes(StandardCharsets.UTF_8), digits)
                    && usedCodes.asMap().putIfAbsent(use, true) == null) {
                peers.broadcast(TOPIC, use.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(5));
                return;
            }
        }
        failures.increment(personId, now);
        throw new EngineException.InvalidInput("code", "code.wrong", Map.of());
    }

    /**
     * Verifies a code of a user who has signed in, and notes that they have proved a second factor.
     *
     * @param account the user's account as it is now
     * @throws EngineException.InvalidInput see {@link #verify}
     */
    void confirm(CurrentUser user, UserAccount account, String code) {
        if (!DemoCredentials.isDemoAccount(account) || !code.equals(DemoCredentials.SECOND_FACTOR)) {
            if (account.credentials().totpSecret().isEmpty()) {
                throw new EngineException.InvalidInput("code", "code.wrong", Map.of());
            }
            verify(account.personId(), account.credentials().totpSecret(), code);
        }
        user.confirmSecondFactor(now());
    }

    static String codeAt(String secret, Instant time) {
        try {
            return TOTP.generateOneTimePasswordString(
                    new SecretKeySpec(new Base32().decode(secret), TOTP.getAlgorithm()), time, Locale.ROOT);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("HMAC accepts any key", e);
        }
    }
}
