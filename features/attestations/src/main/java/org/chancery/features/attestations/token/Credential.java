package org.chancery.features.attestations.token;

import com.authlete.sd.Disclosure;
import com.authlete.sd.SDJWT;
import com.authlete.sd.SDObjectBuilder;
import com.nimbusds.jose.jwk.ECKey;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.features.attestations.pki.Seal;

/**
 * The content of an SD-JWT VC (RFC 9901, draft-ietf-oauth-sd-jwt-vc) with key binding and a status list.
 *
 * @param issuer a URL
 * @param vct its type
 * @param claims JSON values by name. The holder chooses which to disclose.
 */
public record Credential(
        String issuer,
        String vct,
        Optional<Instant> expires,
        String statusUri,
        int statusIndex,
        Map<String, Object> claims) {

    public static final String FORMAT = "dc+sd-jwt";

    /** The names that have a meaning in the format, and therefore cannot be claims. */
    public static final Set<String> RESERVED =
            Set.of("iss", "iat", "nbf", "exp", "vct", "cnf", "status", "_sd", "_sd_alg", "...");

    private static final String VCT_PREFIX = "urn:chancery:document:";

    /** Returns the type of a document's credentials, which is the same in every deployment. A URI is returned as it is. */
    public static String toVct(String type) {
        return type.contains(":") ? type : VCT_PREFIX + type;
    }

    /** Returns the credential with all its disclosures. A claim with a reserved name is left out. */
    public String sign(Seal seal, ECKey holder, Instant now) {
        SDObjectBuilder builder = new SDObjectBuilder();
        List<Disclosure> disclosures = claims.entrySet().stream()
                .filter(claim -> !RESERVED.contains(claim.getKey()))
                .map(claim -> builder.putSDClaim(claim.getKey(), claim.getValue()))
                .toList();
        Map<String, Object> payload = new LinkedHashMap<>(builder.build(true));
        payload.putAll(Map.of(
                "iss",
                issuer,
                "vct",
                vct,
                "iat",
                now.getEpochSecond(),
                "cnf",
                Map.of("jwk", holder.getRequiredParams()),
                "status",
                Map.of("status_list", Map.of("uri", statusUri, "idx", statusIndex))));
        expires.ifPresent(time -> payload.put("exp", time.getEpochSecond()));
        return new SDJWT(Jwt.sign(seal, FORMAT, payload), disclosures).toString();
    }

    /** Omits the claims, which may be personal. */
    @Override
    public String toString() {
        return "Credential[" + vct + "]";
    }
}
