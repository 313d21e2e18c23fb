package org.chancery.engine.erasure;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ErasureService.Progress;
import org.chancery.engine.ErasureService.State;

/** Enforces that an erasure of any kind is decided once, by a data officer who did not request it. */
public final class ErasureApprovalPolicy {

    private ErasureApprovalPolicy() {}

    public static void requireOfficer(Actor actor) {
        actor.requireRole("erasure.officers-only", Actor.Role.DATA_OFFICER);
    }

    public static void requireSecondPerson(Actor actor, Progress erasure) {
        if (erasure.requestedBy().equals(actor.personId())) {
            throw new NotPermitted("erasure.second-person", Map.of());
        }
    }

    /** @throws AlreadyDone if it was already decided */
    public static <E extends Progress> E requireUndecided(E erasure) {
        if (erasure.state() != State.REQUESTED) {
            throw new AlreadyDone("erasure.decided-already", Map.of("by", erasure.decidedBy()));
        }
        return erasure;
    }
}
