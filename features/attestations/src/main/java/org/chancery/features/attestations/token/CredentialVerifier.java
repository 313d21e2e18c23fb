package org.chancery.features.attestations.token;

import com.authlete.sd.Disclosure;
import com.authlete.sd.SDObjectDecoder;
import com.nimbusds.jose.jwk.ECKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * Verifies presentations of SD-JWT VCs (RFC 9901, 7.1 and 7.3). All methods throw a {@link Refusal}'s exception with the
 * first reason that they find.
 *
 * @param issuers finds a trusted issuer by its URL
 * @param statuses returns the issuer's list at an address, which is below the issuer's own
 */
public record CredentialVerifier(Function<String, Optional<TrustedIssuer>> issuers, StatusSource statuses) {

    /** Finds an issuer's list. Only the status at the index is read. */
    @FunctionalInterface
    public interface StatusSource {
        Optional<StatusList> find(TrustedIssuer issuer, String uri, int index);
    }

    public static final int MAX_LENGTH = 32_000;

    private static final Duration MAX_BINDING_AGE = Duration.ofMinutes(10);
    private static final String ARRAY_ELEMENT = "...";

    /**
     * @param token the part that the issuer has signed
     * @param claims the claims that the holder has disclosed, and those that cannot be withheld
     */
    public record Presentation(String token, Map<String, Object> claims) {

        public Jwt jwt() {
            return parseToken(token);
        }

        /** Omits the claims, which may be personal. */
        @Override
        public String toString() {
            return "Presentation" + claims.keySet();
        }
    }

    /** @param audience and {@code nonce} are those of the verifier's request */
    public Presentation verify(String presentation, String vct, String audience, String nonce, Instant now) {
        List<String> parts = List.of(presentation.split("~", -1));
        Refusal.MALFORMED.unless(presentation.length() <= MAX_LENGTH && parts.size() >= 2);
        Jwt token = parseToken(parts.getFirst());
        TrustedIssuer issuer = requireIssuer(token);
        Refusal.WRONG_TYPE.unless(token.text("vct").equals(vct));
        Map<String, Object> claims = disclose(token, parts.subList(1, parts.size() - 1));

        Refusal.KEY_BINDING.unless(!parts.getLast().isEmpty());
        Jwt binding = Jwt.parse(parts.getLast(), "kb+jwt");
        Optional<ECKey> holder = Jwt.parseKey(token.claims().at("/cnf/jwk"));
        Refusal.KEY_BINDING.unless(holder.filter(binding::isSignedBy).isPresent()
                && binding.text("sd_hash")
                        .equals(Sha256.base64Url(presentation.substring(0, presentation.lastIndexOf('~') + 1))));
        Refusal.REPLAYED.unless(binding.text("aud").equals(audience)
                && binding.text("nonce").equals(nonce)
                && Duration.between(binding.issuedAt(), now).abs().compareTo(MAX_BINDING_AGE) <= 0);

        requireValid(token, issuer, now);
        return new Presentation(parts.getFirst(), claims);
    }

    private static Jwt parseToken(String text) {
        return Jwt.parse(text, Credential.FORMAT, "vc+sd-jwt");
    }

    /** Returns the issuer who has signed the credential, if they were allowed to on that day. */
    public TrustedIssuer requireIssuer(Jwt token) {
        TrustedIssuer issuer = issuers.apply(token.text("iss")).orElseThrow(Refusal.UNKNOWN_ISSUER::exception);
        issuer.requireSigned(token);
        Refusal.UNAUTHORISED_ISSUER.unless(issuer.mayIssue(token.text("vct"), token.issuedAt()));
        return issuer;
    }

    /** Returns the time as of which the credential is known to be valid. One without a status list is refused. */
    public Instant requireValid(Jwt token, TrustedIssuer issuer, Instant now) {
        token.requireCurrent(now);
        JsonNode reference = token.claims().at("/status/status_list");
        String uri = reference.path("uri").asString("");
        // Two people have approved the issuer's address. Any other would let a credential choose whom this node calls.
        Refusal.STATUS_UNKNOWN.unless(uri.startsWith(issuer.url() + "/")
                && uri.matches("[\\w:/.~-]{1,250}")
                && !uri.contains("..")
                && reference.path("idx").isInt());
        StatusList list = statuses.find(issuer, uri, reference.get("idx").asInt(0))
                .orElseThrow(Refusal.STATUS_UNKNOWN::exception);
        list.findProblem(reference.get("idx").asInt(0)).ifPresent(problem -> {
            throw problem.exception();
        });
        return list.asOf();
    }

    /** The library would ignore a disclosure that the issuer has not signed, so this first finds each one's place. */
    private static Map<String, Object> disclose(Jwt token, List<String> encoded) {
        Refusal.ALGORITHM.unless(
                JsonCodec.textOr(token.claims().path("_sd_alg"), "sha-256").equals("sha-256"));
        Map<String, String> unplaced = new HashMap<>();
        encoded.forEach(text -> Refusal.DISCLOSURE.unless(unplaced.put(Sha256.base64Url(text), text) == null));
        place(token.claims(), unplaced, new HashSet<>(), Credential.RESERVED);
        Refusal.DISCLOSURE.unless(unplaced.isEmpty());
        try {
            Map<String, Object> claims = new TreeMap<>(new SDObjectDecoder()
                    .decode(
                            JsonCodec.JSON.convertValue(token.claims(), new TypeReference<Map<String, Object>>() {}),
                            encoded.stream().map(Disclosure::parse).toList()));
            claims.keySet().removeAll(Credential.RESERVED);
            return claims;
        } catch (IllegalArgumentException malformed) {
            throw Refusal.DISCLOSURE.exception();
        }
    }

    /**
     * Removes from {@code unplaced} the disclosures to which this value refers, directly or through others.
     *
     * @param reserved the names that a disclosure in this very object must not have
     */
    private static void place(JsonNode value, Map<String, String> unplaced, Set<String> seen, Set<String> reserved) {
        Set<String> names = new HashSet<>(reserved);
        value.propertyNames().forEach(names::add);
        for (JsonNode digest : value.path("_sd")) {
            take(digest, unplaced, seen)
                    .ifPresent(claim -> Refusal.DISCLOSURE.unless(
                            claim.size() == 3 && names.add(claim.path(1).asString(""))));
        }
        if (value.has(ARRAY_ELEMENT)) {
            take(value.get(ARRAY_ELEMENT), unplaced, seen)
                    .ifPresent(element -> Refusal.DISCLOSURE.unless(element.size() == 2));
        }
        value.forEach(child -> place(child, unplaced, seen, Set.of("_sd", ARRAY_ELEMENT)));
    }

    private static Optional<JsonNode> take(JsonNode digest, Map<String, String> unplaced, Set<String> seen) {
        Refusal.DISCLOSURE.unless(seen.add(digest.asString("")));
        return Optional.ofNullable(unplaced.remove(digest.asString(""))).map(text -> {
            try {
                JsonNode disclosure = JsonCodec.JSON.readTree(Jwt.decode(text));
                place(disclosure, unplaced, seen, Set.of());
                return disclosure;
            } catch (JacksonException malformed) {
                throw Refusal.DISCLOSURE.exception();
            }
        });
    }
}
