package org.chancery.features.attestations.token;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.features.attestations.pki.Seal;

/**
 * A peer's signed statement that it approves, for a purpose, the fact behind a commitment. It has no other content.
 *
 * @param peer the name in the trust register
 * @param commitment 32 bytes in base64url
 */
public record Endorsement(String peer, String purpose, String commitment, Instant issuedAt) {

    public static final String COMMITMENT = "[\\w-]{43}";

    private static final String TYPE = "endorsement+jwt";
    private static final Duration LIFETIME = Duration.ofDays(30);
    private static final int MAX_LENGTH = 1_000;
    private static final Set<String> CLAIMS = Set.of("iss", "iat", "exp", "purpose", "commitment");
    private static final Set<String> HEADERS = Set.of("alg", "typ", "kid");

    public static String sign(Seal seal, String issuer, String purpose, String commitment, Instant now) {
        return Jwt.sign(
                seal,
                TYPE,
                Map.of(
                        "iss",
                        issuer,
                        "iat",
                        now.getEpochSecond(),
                        "exp",
                        now.plus(LIFETIME).getEpochSecond(),
                        "purpose",
                        purpose,
                        "commitment",
                        commitment));
    }

    /**
     * Refuses a token with any other member, because accepted ones are published.
     *
     * @param issuers finds a trusted issuer by its URL
     * @throws EngineException.NotPermitted with a {@link Refusal}
     */
    public static Endorsement verify(String token, Function<String, Optional<TrustedIssuer>> issuers, Instant now) {
        Refusal.MALFORMED.unless(token.length() <= MAX_LENGTH);
        Jwt jwt = Jwt.parse(token, TYPE);
        TrustedIssuer issuer = issuers.apply(jwt.text("iss")).orElseThrow(Refusal.UNKNOWN_ISSUER::exception);
        issuer.requireSigned(jwt);
        Refusal.MALFORMED.unless(jwt.text("commitment").matches(COMMITMENT)
                && jwt.claims().size() == CLAIMS.size()
                && CLAIMS.stream().allMatch(jwt.claims()::has)
                && jwt.header().propertyStream().map(Map.Entry::getKey).allMatch(HEADERS::contains)
                && (!jwt.header().has("kid")
                        || issuer.keys().findValues("kid").contains(jwt.header().get("kid"))));
        jwt.requireCurrent(now);
        // Both days count, so that a peer whose right has ended cannot backdate an endorsement.
        Refusal.UNAUTHORISED_ISSUER.unless(
                issuer.mayEndorse(jwt.text("purpose"), jwt.issuedAt()) && issuer.mayEndorse(jwt.text("purpose"), now));
        return new Endorsement(issuer.name(), jwt.text("purpose"), jwt.text("commitment"), jwt.issuedAt());
    }

    /** Returns whether it was signed for a request of this time. The ledger publishes endorsements, so anyone has the older ones. */
    public boolean isFreshFor(Instant requested) {
        return !issuedAt.isBefore(requested.minus(Jwt.CLOCK_SKEW));
    }
}
