package org.chancery.features.exchange;

import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;

/** Serves the operations that packs offer to registered systems. See {@code docs/reference/offers.md}. Thread-safe. */
public interface OfferService {

    int MAX_ROWS = 5_000;

    /** Returns the offers and the connectors of all packs, for staff. An endpoint's account gets only the offers. */
    @Permission(OBJECT)
    List<CatalogueItem> catalogue(Actor actor);

    /**
     * Executes a request once for each id, and answers after a quorum has recorded it.
     *
     * @throws EngineException.NotPermitted if the caller is no endpoint's account, or a signature or receipt is wrong
     * @throws EngineException.AlreadyDone if the id was used for another request, or its answer has changed
     */
    @Permission(OBJECT)
    Response call(Actor actor, String offer, Request request);

    /**
     * Returns a few of the batches that have rows of a group, oldest first. For auditors and the offering department.
     *
     * @param after the position of the last batch of the previous call; empty for the first
     */
    @Permission(OBJECT)
    List<Batch> listBatches(Actor actor, String feed, List<String> group, String after);

    /**
     * @param body JSON with {@code values}, and optionally {@code fields}, {@code salt} and {@code receipt}
     * @param timestamp with {@code signature}, the headers of Standard Webhooks; empty if it is not signed
     */
    record Request(String id, String body, String timestamp, String signature) {

        /** Omits the body, which may be personal. */
        @Override
        public String toString() {
            return "Request[" + id + "]";
        }
    }

    /** @param status {@code answered}, {@code absent} or {@code refused} */
    record Response(String status, Map<String, Object> values, String receipt) {

        @Override
        public String toString() {
            return "Response[" + status + "]";
        }
    }

    /** @param sha256 that of the request's body, in hex */
    record Batch(String position, String endpoint, String publicKey, String sha256, Request request) {}

    /**
     * @param kind {@code register}, {@code service}, {@code message} or {@code feed} for an offer; or {@code connector}
     * @param provider the offering department, or a connector's endpoint
     * @param peers the endpoints that may call an offer without a grant
     * @param byGrant whether a register of grants admits more
     * @param definitionId the model whose texts translate it
     */
    record CatalogueItem(
            String name,
            String kind,
            String provider,
            List<Field> fields,
            List<String> peers,
            boolean byGrant,
            String definitionId) {}

    record Field(String key, String label, boolean personal) {}
}
