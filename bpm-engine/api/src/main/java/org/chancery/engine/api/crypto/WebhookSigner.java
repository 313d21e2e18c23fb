package org.chancery.engine.api.crypto;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.chancery.ledger.Sha256;

/** Signs outbound requests with the HMAC ({@code v1}) of <a href="https://www.standardwebhooks.com">Standard Webhooks</a> 1.0. */
public final class WebhookSigner {

    private WebhookSigner() {}

    /**
     * Returns the headers to send with the body.
     *
     * @param secret base64, optionally after {@code whsec_}
     * @throws IllegalArgumentException if the secret is not base64
     */
    public static Map<String, String> sign(String secret, String id, Instant at, String body) {
        String timestamp = String.valueOf(at.getEpochSecond());
        byte[] mac = Sha256.hmac(
                Base64.getDecoder().decode(secret.replaceFirst("^whsec_", "")), id + "." + timestamp + "." + body);
        return Map.of(
                "webhook-id",
                id,
                "webhook-timestamp",
                timestamp,
                "webhook-signature",
                "v1," + Base64.getEncoder().encodeToString(mac));
    }
}
