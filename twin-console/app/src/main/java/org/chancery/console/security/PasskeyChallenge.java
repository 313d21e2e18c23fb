package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.springframework.http.HttpHeaders;

/**
 * A single-use WebAuthn challenge.
 *
 * @param value 32 random bytes in base64url
 * @param origin this node's origin as seen by the browser; a proxy must preserve the {@code Host} header
 * @param site the host name, to which passkeys are bound
 */
record PasskeyChallenge(String value, String origin, String site, Instant until) {

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();

    static PasskeyChallenge create(HttpServletRequest request, Instant now) {
        byte[] value = new byte[32];
        RANDOM.nextBytes(value);
        String host = Objects.toString(request.getHeader(HttpHeaders.HOST), request.getServerName());
        return new PasskeyChallenge(
                WebAuthnVerifier.base64Url(value),
                request.getScheme() + "://" + host,
                host.replaceFirst(":\\d+$", ""),
                now.plus(TIMEOUT));
    }
}
