package org.chancery.features.exchange;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Verifies <a href="https://www.standardwebhooks.com">Standard Webhooks</a> 1.0. Inbound requests need
 * its Ed25519 signature ({@code v1a}), which an auditor can check later.
 */
public final class WebhookSignatures {

    private static final Duration TOLERANCE = Duration.ofMinutes(5);
    private static final int MAX_HEADER_LENGTH = 500;

    /** What precedes the 32 bytes of a key in its X.509 form (RFC 8410 §4). */
    private static final String KEY_PREFIX = "302a300506032b6570032100";

    private WebhookSignatures() {}

    /** Returns empty unless the text is {@code whpk_} and 32 bytes in base64. */
    public static Optional<PublicKey> parseKey(String text) {
        if (!text.matches("whpk_[A-Za-z0-9+/]{43}=")) {
            return Optional.empty();
        }
        String raw = HexFormat.of().formatHex(Base64.getDecoder().decode(text.substring("whpk_".length())));
        try {
            return Optional.of(KeyFactory.getInstance("Ed25519")
                    .generatePublic(new X509EncodedKeySpec(HexFormat.of().parseHex(KEY_PREFIX + raw))));
        } catch (GeneralSecurityException invalid) {
            return Optional.empty();
        }
    }

    /** Returns whether the request is recent, and one of its signatures is by this key. */
    public static boolean isValid(String publicKey, OfferService.Request request, Instant now) {
        if (!request.timestamp().matches("\\d{1,12}")
                || Math.abs(now.getEpochSecond() - Long.parseLong(request.timestamp())) > TOLERANCE.toSeconds()
                || request.signature().length() > MAX_HEADER_LENGTH) {
            return false;
        }
        byte[] content =
                (request.id() + "." + request.timestamp() + "." + request.body()).getBytes(StandardCharsets.UTF_8);
        return parseKey(publicKey).stream()
                .anyMatch(key -> Stream.of(request.signature().split(" "))
                        .anyMatch(one ->
                                one.startsWith("v1a,") && verifies(key, content, one.substring("v1a,".length()))));
    }

    private static boolean verifies(PublicKey key, byte[] content, String signature) {
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(content);
            return verifier.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }
}
