package org.chancery.features.attestations.engine;

import java.net.URI;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.token.StatusList;
import org.chancery.ledger.Sha256;

/** Other issuers for scenarios. Their keys follow from their names, so they must never be trusted outside a sandbox. */
final class SimulatedIssuers implements SimulatedIssuerService {

    private static final String STATUS_PATH = "/status";

    private final InstantSource clock;
    private final Map<String, Condition> conditions = new HashMap<>();

    SimulatedIssuers(InstantSource clock) {
        this.clock = clock;
    }

    static String urlOf(String issuer) {
        return "https://" + issuer + ".invalid";
    }

    static String statusUriOf(String issuer) {
        return urlOf(issuer) + STATUS_PATH;
    }

    static Seal keyOf(String issuer) {
        return new BuiltInSeals(Sha256.of("simulated " + issuer)).require(SealStore.ISSUER);
    }

    @Override
    public void setCondition(String issuer, Condition condition) {
        conditions.put(issuer, condition);
    }

    Optional<String> fetch(String uri) {
        String issuer = URI.create(uri).getHost().replace(".invalid", "");
        return Optional.ofNullable(
                        switch (conditions.getOrDefault(issuer, Condition.WORKING)) {
                            case WORKING -> StatusList.VALID;
                            case SUSPENDING -> StatusList.SUSPENDED;
                            case REVOKING -> StatusList.INVALID;
                            case DOWN -> null;
                        })
                .map(status -> StatusList.of(Map.of(0, status), clock.instant())
                        .sign(keyOf(issuer), urlOf(issuer), uri, Map.of()));
    }
}
