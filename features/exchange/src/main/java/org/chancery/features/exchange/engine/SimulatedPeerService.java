package org.chancery.features.exchange.engine;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Permission;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.features.exchange.OfferService;

/** Stands in for other systems in a sandbox. No other engine has it. */
public interface SimulatedPeerService {

    /** Makes a connector answer with this reply from now on; if empty, its mocks answer. */
    @Permission(Permission.Check.NODE)
    void setReply(String connector, Optional<HttpTransport.Reply> reply);

    /** Calls an offer as an endpoint of this name, without a signature or a receipt. */
    @Permission(Permission.Check.NODE)
    OfferService.Response call(String endpoint, String offer, Map<String, Object> values);
}
