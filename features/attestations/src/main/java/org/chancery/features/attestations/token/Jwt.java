package org.chancery.features.attestations.token;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.util.Base64URL;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.pki.BouncyCastle;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.ledger.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A parsed JSON Web Token (RFC 7519) whose signature has not been verified. ES256 is the only algorithm. All methods throw
 * a {@link Refusal}'s exception for bad input.
 */
public record Jwt(JWSObject jws, JsonNode header, JsonNode claims) {

    /** The difference between two parties' clocks that is tolerated. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    /** Bouncy Castle keeps precomputed multiples in a key that is used repeatedly. */
    private static final LoadingCache<ECKey, ECPublicKey> ISSUER_KEYS =
            Caffeine.newBuilder().maximumSize(256).build(Jwt::toPublicKey);

    /** @param types the accepted values of the header {@code typ} */
    public static Jwt parse(String text, String... types) {
        String[] parts = text.split("\\.", -1);
        Refusal.MALFORMED.unless(parts.length == 3);
        try {
            JsonNode header = JsonCodec.JSON.readTree(decode(parts[0]));
            Refusal.ALGORITHM.unless(header.path("alg").asString("").equals(JWSAlgorithm.ES256.getName()));
            Refusal.MALFORMED.unless(
                    List.of(types).contains(header.path("typ").asString("")) && decode(parts[2]).length > 0);
            JsonNode claims = JsonCodec.JSON.readTree(decode(parts[1]));
            Refusal.MALFORMED.unless(claims.isObject());
            return new Jwt(JWSObject.parse(text), header, claims);
        } catch (JacksonException | ParseException | IllegalArgumentException e) {
            throw Refusal.MALFORMED.exception();
        }
    }

    /** Accepts only the canonical encoding, so that no two texts are the same token. */
    static byte[] decode(String base64Url) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(base64Url);
            Refusal.MALFORMED.unless(BASE64.encodeToString(bytes).equals(base64Url));
            return bytes;
        } catch (IllegalArgumentException e) {
            throw Refusal.MALFORMED.exception();
        }
    }

    /** Signs a token whose header has the key's id. */
    public static String sign(Seal seal, String type, Map<String, ?> claims) {
        return sign(seal, header(type).keyID(publicKey(seal).getKeyID()).build(), claims);
    }

    /** Signs a token whose header has the public key itself. */
    public static String signWithKey(Seal seal, String type, Map<String, ?> claims) {
        return sign(seal, header(type).jwk(publicKey(seal)).build(), claims);
    }

    private static JWSHeader.Builder header(String type) {
        return new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType(type));
    }

    private static String sign(Seal seal, JWSHeader header, Map<String, ?> claims) {
        JWSObject jws = new JWSObject(header, new Payload(JsonCodec.write(claims)));
        try {
            ECDSASigner signer = new ECDSASigner(seal.key(), Curve.P_256);
            signer.getJCAContext().setProvider(seal.provider());
            jws.sign(signer);
        } catch (JOSEException e) {
            throw new EngineException.Failed("the issuer's key cannot sign", e);
        }
        return jws.serialize();
    }

    /** Returns a P-256 seal's public key, whose id is its thumbprint (RFC 7638). */
    public static ECKey publicKey(Seal seal) {
        byte[] point =
                seal.certificate().getSubjectPublicKeyInfo().getPublicKeyData().getBytes(); // 4, x, y
        try {
            return new ECKey.Builder(
                            Curve.P_256,
                            Base64URL.encode(Arrays.copyOfRange(point, 1, 33)),
                            Base64URL.encode(Arrays.copyOfRange(point, 33, 65)))
                    .keyIDFromThumbprint()
                    .build();
        } catch (JOSEException e) {
            throw new IllegalStateException("SHA-256 is missing", e);
        }
    }

    /** Returns empty unless the JWK is a public P-256 key. */
    public static Optional<ECKey> parseKey(JsonNode jwk) {
        try {
            return Optional.of(ECKey.parse(jwk.toString()))
                    .filter(key -> key.getCurve().equals(Curve.P_256) && !key.isPrivate());
        } catch (ParseException | RuntimeException e) { // the parser throws undeclared exceptions
            return Optional.empty();
        }
    }

    public boolean isSignedBy(ECKey key) {
        return verify(toPublicKey(key));
    }

    /** Like {@link #isSignedBy}, but faster for a key that signs many tokens. */
    boolean isSignedByIssuer(ECKey key) {
        return verify(ISSUER_KEYS.get(key));
    }

    /** A key that names its curve shares the tables of the curve's base point. */
    private static ECPublicKey toPublicKey(ECKey key) {
        try {
            return (ECPublicKey) KeyFactory.getInstance("EC", BouncyCastle.PROVIDER)
                    .generatePublic(new X509EncodedKeySpec(key.toECPublicKey().getEncoded()));
        } catch (JOSEException | GeneralSecurityException e) {
            throw Refusal.MALFORMED.exception();
        }
    }

    private boolean verify(ECPublicKey key) {
        try {
            ECDSAVerifier verifier = new ECDSAVerifier(key);
            verifier.getJCAContext().setProvider(BouncyCastle.PROVIDER); // over three times as fast as the JDK
            return verifier.verify(jws.getHeader(), jws.getSigningInput(), jws.getSignature());
        } catch (JOSEException e) {
            return false;
        }
    }

    /** Returns a claim; empty if it is missing or not a string. */
    public String text(String claim) {
        return claims.path(claim).isString() ? claims.get(claim).asString("") : "";
    }

    /** Returns a time, which must be between the years 1970 and 9999 if it is present. */
    public Optional<Instant> time(String claim) {
        return Optional.ofNullable(claims.get(claim)).map(seconds -> {
            Refusal.MALFORMED.unless(seconds.isNumber() && seconds.asDouble(-1) >= 0 && seconds.asDouble(0) < 2.5e11);
            return Instant.ofEpochSecond((long) seconds.asDouble(0));
        });
    }

    public Instant issuedAt() {
        return time("iat").orElseThrow(Refusal.MALFORMED::exception);
    }

    /** Checks {@code iat}, {@code nbf} and {@code exp}. */
    public void requireCurrent(Instant now) {
        Instant latest = now.plus(CLOCK_SKEW);
        Refusal.NOT_YET_VALID.unless(!issuedAt().isAfter(latest)
                && time("nbf").filter(latest::isBefore).isEmpty());
        Refusal.EXPIRED.unless(time("exp").map(now::isBefore).orElse(true));
    }

    /** Returns the SHA-256 of the header and the claims, in base64url. It omits the signature, which anyone can vary. */
    public String hash() {
        return Sha256.base64Url(jws.getSigningInput());
    }
}
