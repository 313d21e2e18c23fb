package org.chancery.features.exchange;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/** Keeps the register of endpoints. One administrator proposes an entry and another approves it. Thread-safe. */
public interface EndpointService {

    /** Lists all endpoints and proposals by name. */
    @Permission(roles = {ADMINISTRATOR, AUDITOR})
    List<Registration> list(Actor actor);

    /**
     * Proposes a new or changed endpoint, in place of an earlier proposal.
     *
     * @throws EngineException.InvalidInput for the first invalid member
     */
    @Permission(roles = ADMINISTRATOR)
    @Command("endpoints.propose")
    void propose(Actor actor, Endpoint endpoint);

    /** @param fingerprint that of the proposal that the user has reviewed */
    @Permission(value = Permission.Check.OBJECT, roles = ADMINISTRATOR)
    @Command("endpoints.approve")
    void approve(Actor actor, String name, String fingerprint);

    /** Withdraws or declines a proposal. */
    @Permission(roles = ADMINISTRATOR)
    @Command("endpoints.decline")
    void decline(Actor actor, String name);

    /** Stops new exchanges with an endpoint. One administrator suffices, because it only takes rights away. */
    @Permission(roles = ADMINISTRATOR)
    @Command("endpoints.remove")
    void remove(Actor actor, String name);

    /** @param proposer a person id; empty without a proposal */
    record Registration(String name, Optional<Endpoint> active, Optional<Endpoint> proposed, String proposer) {}
}
