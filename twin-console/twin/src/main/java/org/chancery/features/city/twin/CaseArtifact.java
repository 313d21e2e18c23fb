package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.Optional;

/**
 * A document in the journal that a case record references by its {@linkplain org.chancery.ledger.Sha256#base64Url(String) hash}.
 *
 * @param at when it was attached to the case
 * @param text empty if this node has no document with that hash, or the document names a household device
 */
public record CaseArtifact(Kind kind, String hash, Instant at, Optional<String> text) {

    public enum Kind {
        /** See {@link AlertEvidence#parse}. */
        EVIDENCE,
        /** Traffic plans with their forecasts and inputs, as JSON. */
        FORECAST,
        /** The device commands of one step, with their stages and read-back values. */
        ORDERS
    }
}
