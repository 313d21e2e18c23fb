package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.CredentialVerifier;
import org.chancery.features.attestations.token.Refusal;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.ledger.Sha256;
import tools.jackson.core.JacksonException;

/**
 * Receives credentials with OpenID for Verifiable Presentations 1.0. A verified presentation waits an hour for a
 * {@code ${verifyCredential}} step of its user, and serves one case. Thread-safe.
 */
public interface PresentationService {

    String PATH = CredentialService.PATH + "/presentations";

    /** The console's page that makes requests, and receives the answers that come through the browser. */
    String PAGE = "present";

    /** The start of a form field's {@code lookup}, which the credential's type follows. */
    String LOOKUP = "credential:";

    /** The id of the one query in a request. */
    String QUERY = "credential";

    /**
     * @param redirect whether the wallet answers through the user's browser, instead of posting its answer
     * @throws EngineException.InvalidInput if the type or a claim is not a plain name
     */
    @Permission(SELF)
    Request request(Actor user, String type, List<String> claims, boolean redirect);

    /** Returns a request whose answer the wallet posts. */
    default Request request(Actor user, String type, List<String> claims) {
        return request(user, type, claims, false);
    }

    /**
     * Verifies a presentation, and keeps it for the user who made the request. If the quorum is lost just then, the call can
     * fail although the presentation is kept. Sending it again is then refused as a replay.
     *
     * @throws EngineException.NotPermitted with a {@link Refusal}
     */
    @Permission(PUBLIC)
    @Command("presentations.accept")
    void accept(String state, String presentation);

    /** Like {@link #accept}, and only if this user has made the request. Otherwise anyone could send a victim their own. */
    @Permission(SELF)
    @Command("presentations.accept-redirect")
    void acceptRedirect(Actor user, String state, String presentation);

    /** Returns the presentation in a response's {@code vp_token}. */
    static String unwrap(String token) {
        try {
            return JsonCodec.JSON
                    .readTree(token.length() > 2 * CredentialVerifier.MAX_LENGTH ? "" : token)
                    .path(QUERY)
                    .path(0)
                    .asString("");
        } catch (JacksonException malformed) {
            throw Refusal.MALFORMED.exception();
        }
    }

    /** Returns the user's newest presentation of this type that no case has used. */
    @Permission(SELF)
    Optional<Presented> findUnused(Actor user, String type);

    /** Returns this deployment, and the entries of the trust register. */
    @Permission(PUBLIC)
    List<TrustedIssuer> listIssuers();

    /** Returns the stored copies of other issuers' status lists. */
    @Permission(PUBLIC)
    List<String> listStatusCopies();

    /** @param issuer the name in the trust register */
    record Presented(String issuer, Map<String, Object> claims) {}

    record Request(String responseUri, boolean redirect, String state, String vct, List<String> claims) {

        public String clientId() {
            return "redirect_uri:" + responseUri;
        }

        public String nonce() {
            return Sha256.base64Url(state);
        }

        public String toQuery() {
            Map<String, Object> query = new TreeMap<>(
                    Map.of("id", QUERY, "format", Credential.FORMAT, "meta", Map.of("vct_values", List.of(vct))));
            if (!claims.isEmpty()) {
                query.put(
                        "claims",
                        claims.stream()
                                .map(claim -> Map.of("path", List.of(claim)))
                                .toList());
            }
            Map<String, Object> algorithms =
                    Map.of("sd-jwt_alg_values", List.of("ES256"), "kb-jwt_alg_values", List.of("ES256"));
            return new TreeMap<>(Map.of(
                            "client_id",
                            clientId(),
                            "response_type",
                            "vp_token",
                            "response_mode",
                            redirect ? "fragment" : "direct_post",
                            redirect ? "redirect_uri" : "response_uri",
                            responseUri,
                            "nonce",
                            nonce(),
                            "state",
                            state,
                            "client_metadata",
                            JsonCodec.write(Map.of("vp_formats_supported", Map.of(Credential.FORMAT, algorithms))),
                            "dcql_query",
                            JsonCodec.write(Map.of("credentials", List.of(query)))))
                    .entrySet().stream()
                            .map(parameter -> parameter.getKey() + "="
                                    + URLEncoder.encode(parameter.getValue(), StandardCharsets.UTF_8))
                            .collect(Collectors.joining("&"));
        }
    }
}
