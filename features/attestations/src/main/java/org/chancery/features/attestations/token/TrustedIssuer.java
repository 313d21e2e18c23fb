package org.chancery.features.attestations.token;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * An entry of the trust register: who may issue and endorse what, and when.
 *
 * @param name what models call it
 * @param url the value of its tokens' claim {@code iss}
 * @param keys its JSON Web Key Set (RFC 7517)
 * @param mayIssue credential types, each a document type's name or a whole {@code vct}; {@value #ANY} for all
 * @param mayEndorse purposes
 * @param from the first day, in UTC, on which it may have signed; likewise {@code until}
 */
public record TrustedIssuer(
        String name,
        String url,
        JsonNode keys,
        Set<String> mayIssue,
        Set<String> mayEndorse,
        LocalDate from,
        LocalDate until) {

    /** The open register that a pack declares with these fields. */
    public static final String REGISTER = "trusted-issuers";

    /** The name of this deployment, which trusts its own credentials. */
    public static final String SELF = "self";

    public static final String ANY = "*";

    /** Reads an entry's values. Whatever is missing or malformed in them grants nothing. */
    public static TrustedIssuer of(Map<String, ?> values) {
        JsonNode keys;
        try {
            keys = JsonCodec.JSON.readTree(text(values, "keys"));
        } catch (JacksonException malformed) {
            keys = JsonCodec.JSON.createObjectNode();
        }
        return new TrustedIssuer(
                text(values, "issuerName"),
                text(values, "issuerUrl"),
                keys,
                split(text(values, "mayIssue")),
                split(text(values, "mayEndorse")),
                values.get("trustedFrom") instanceof LocalDate day ? day : LocalDate.MAX,
                values.get("trustedUntil") instanceof LocalDate day ? day : LocalDate.MAX);
    }

    private static String text(Map<String, ?> values, String field) {
        return values.get(field) instanceof String text ? text : "";
    }

    /** Splits a list with commas. */
    public static Set<String> split(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns its JSON Web Keys as maps, of whatever algorithm. */
    public List<?> listKeys() {
        return keys.path("keys")
                .valueStream()
                .filter(JsonNode::isObject)
                .map(jwk -> JsonCodec.JSON.convertValue(jwk, Map.class))
                .toList();
    }

    /** @throws EngineException.NotPermitted unless one of its keys has signed the token */
    public void requireSigned(Jwt token) {
        Refusal.SIGNATURE.unless(keys.path("keys")
                .valueStream()
                .flatMap(jwk -> Jwt.parseKey(jwk).stream())
                .anyMatch(token::isSignedByIssuer));
    }

    public boolean mayIssue(String vct, Instant at) {
        return covers(at)
                && mayIssue.stream()
                        .anyMatch(type ->
                                type.equals(ANY) || Credential.toVct(type).equals(vct));
    }

    boolean mayEndorse(String purpose, Instant at) {
        return covers(at) && mayEndorse.contains(purpose);
    }

    boolean covers(Instant at) {
        LocalDate day = LocalDate.ofInstant(at, ZoneOffset.UTC);
        return !day.isBefore(from) && !day.isAfter(until);
    }
}
