package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.json.JsonCodec;

/**
 * Issues the documents of registers as credentials, with the pre-authorised code flow of OpenID for Verifiable Credential
 * Issuance 1.0. Only a document that is valid today can be collected. Thread-safe.
 */
public interface CredentialService {

    /** The path of the endpoints for wallets and peers. */
    String PATH = "/credentials";

    String STATUS_PATH = PATH + "/status/";
    String GRANT_TYPE = "urn:ietf:params:oauth:grant-type:pre-authorized_code";

    /** The lifetime of a code, an access token and a nonce. */
    Duration TOKEN_LIFETIME = Duration.ofMinutes(5);

    /** Offers the user's own document. Whoever redeems the code first gets the credential. */
    @Permission(OBJECT)
    Offer offer(Actor holder, String documentCode);

    /**
     * Gives the credential its place in a status list, and returns an access token. {@link #issue} checks that the document is still valid.
     *
     * @throws EngineException.NotPermitted if the code is wrong, has expired or has been used
     */
    @Permission(PUBLIC)
    String redeem(String code);

    @Permission(PUBLIC)
    String newNonce();

    /**
     * Returns an SD-JWT VC that is bound to the proof's key.
     *
     * @param proof a JWT of the type {@code openid4vci-proof+jwt}
     */
    @Permission(PUBLIC)
    String issue(String accessToken, String type, String proof);

    /** Signs, for today, that the user's document is valid and which of its predicates hold. Takes seconds. */
    @Permission(OBJECT)
    Predicates issuePredicates(Actor holder, String documentCode);

    /** Returns the number of status lists, which are counted from 0. */
    @Permission(PUBLIC)
    int countStatusLists();

    /** Returns a signed status list, as this node's replica has it now. */
    @Permission(PUBLIC)
    String statusList(int number);

    /** @param type the document's type, which is also the id of the credential's configuration */
    record Offer(String issuer, String type, String code) {

        /** Returns the Credential Offer (4.1.1) as a link for a wallet. */
        public String toUri() {
            String json = JsonCodec.write(Map.of(
                    "credential_issuer",
                    issuer,
                    "credential_configuration_ids",
                    List.of(type),
                    "grants",
                    Map.of(GRANT_TYPE, Map.of("pre-authorized_code", code))));
            return "openid-credential-offer://?credential_offer=" + URLEncoder.encode(json, StandardCharsets.UTF_8);
        }
    }

    /**
     * A BBS credential.
     *
     * @param header JSON with the issuer, the type and the day. It is the same for all holders.
     * @param messages {@code NAME=true} or {@code NAME=false}
     * @param publicKey and {@code signature} are base64url
     */
    record Predicates(String header, List<String> messages, String signature, String publicKey) {}
}
