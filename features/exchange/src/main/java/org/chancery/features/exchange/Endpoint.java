package org.chancery.features.exchange;

import java.util.List;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.Sha256;

/**
 * Another system that connectors may call, or that may call offers. It holds no secret. Unused members are empty.
 *
 * @param urls its base URLs; a failed attempt moves on to the next
 * @param client the user name for {@link Authentication#BASIC}, or the OAuth2 client id
 * @param certificates the only authorities that its TLS certificate may come from, as PEM; by default the JDK's
 * @param account the user name with which it calls offers
 * @param publicKey the Ed25519 key with which it signs its requests, as {@code whpk_} and base64 (Standard Webhooks)
 * @param policy the log keys and witnesses of another Chancery deployment (C2SP tlog-policy). They make it a peer.
 */
public record Endpoint(
        String name,
        List<String> urls,
        Authentication authentication,
        String client,
        String tokenUrl,
        String scope,
        String certificates,
        String account,
        String publicKey,
        String policy) {

    /** The department of every endpoint's account, so that it cannot act for a real one. */
    public static final String DEPARTMENT = "peers";

    /** How this deployment proves its identity. The secret is in the file {@code NAME.secret} on each node. */
    public enum Authentication {
        NONE,
        BASIC,
        BEARER,
        /** The client credentials grant (RFC 6749 §4.4). */
        OAUTH2,
        /** The key in {@code NAME.p12}, whose password is the secret. */
        MUTUAL_TLS,
        /** An HMAC signature (Standard Webhooks). */
        WEBHOOK
    }

    public Endpoint {
        urls = List.copyOf(urls);
    }

    /** Returns an endpoint with only a name, to be completed by the other methods. */
    public static Endpoint named(String name) {
        return new Endpoint(name, List.of(), Authentication.NONE, "", "", "", "", "", "", "");
    }

    public Endpoint calledAt(List<String> bases, Authentication method, String user) {
        return new Endpoint(name, bases, method, user, tokenUrl, scope, certificates, account, publicKey, policy);
    }

    public Endpoint callingAs(String username, String key) {
        return new Endpoint(name, urls, authentication, client, tokenUrl, scope, certificates, username, key, policy);
    }

    public Endpoint trusting(String logPolicy) {
        return new Endpoint(
                name, urls, authentication, client, tokenUrl, scope, certificates, account, publicKey, logPolicy);
    }

    public boolean hasLedger() {
        return !policy.isEmpty();
    }

    /** Returns the SHA-256 of all members, in base64url. */
    public String fingerprint() {
        return Sha256.base64Url(JsonCodec.write(this));
    }
}
