package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.util.List;
import java.util.SortedSet;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/** Passes peers' endorsements to the {@code ${awaitEndorsement}} steps that wait for them. Thread-safe. */
public interface EndorsementService {

    /**
     * Needs no account, because the endorsement is signed.
     *
     * @throws EngineException.NotPermitted with a {@link Refusal}
     * @throws EngineException.NotFound if no step waits for it
     */
    @Permission(PUBLIC)
    @Command("endorsements.add")
    void add(String endorsement);

    /** Returns the case's open steps, if the user may see the case. */
    @Permission(OBJECT)
    @AllowsAgents
    List<Progress> list(Actor actor, String caseNumber);

    /**
     * @param requested in epoch milliseconds
     * @param endorsed those of the peers who have
     */
    record Progress(
            String element,
            String purpose,
            String commitment,
            long requested,
            SortedSet<String> peers,
            int needed,
            SortedSet<String> endorsed) {}
}
