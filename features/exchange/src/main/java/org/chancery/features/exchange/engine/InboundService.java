package org.chancery.features.exchange.engine;

import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.features.exchange.Exchange;
import org.chancery.features.exchange.OfferService;

/** Records an authenticated request on the leader, together with its effect. Only this module calls it. */
public interface InboundService {

    /** Stores a feed's example rows, given as a JSON array, as one unsigned batch. Does nothing the second time. */
    @Permission(Permission.Check.NODE)
    @Command("exchange.load-demo")
    void loadDemoRows(String feed, String rows);

    /**
     * Returns the earlier entry, and changes nothing, if the endpoint has used the id before.
     *
     * @throws EngineException.NotCurrent if the caller's node has admitted it under an endpoint or a grant that has ended
     */
    @Permission(Permission.Check.NODE)
    @Command(value = "exchange.serve", onRetry = "serve")
    Entry serve(Actor caller, Submission submission);

    /**
     * A request without personal values.
     *
     * @param exchange its state is {@code WAITING} if the leader must execute the request, and otherwise the outcome
     * @param request empty for a read, or if it is refused
     * @param salt that of the commitments; empty if the caller has sent none, or they are complete
     * @param published whether the record may show the commitments
     * @param fields those that a read is about to return
     */
    record Submission(
            String endpoint,
            Exchange exchange,
            OfferService.Request request,
            String salt,
            boolean published,
            String peerReceipt,
            Set<String> fields) {}

    /** @param record the id of the record that has served it */
    record Entry(Exchange exchange, String record, Map<String, Object> result) {}
}
