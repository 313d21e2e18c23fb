package org.chancery.engine.erasure;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.erasure.ErasureService.Progress;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.identity.ApprovalPolicy;

/** Enforces that an erasure of any kind is decided once, by a data officer who did not request it. */
public final class ErasureApprovalPolicy {

    public static final ApprovalPolicy APPROVAL =
            new ApprovalPolicy(List.of(Actor.Role.DATA_OFFICER), "erasure.officers-only", "erasure.second-person");

    private ErasureApprovalPolicy() {}

    /** @throws AlreadyDone if it was already decided */
    public static <E extends Progress> E requireUndecided(E erasure) {
        if (erasure.state() != State.REQUESTED) {
            throw new AlreadyDone("erasure.decided-already", Map.of("by", erasure.decidedBy()));
        }
        return erasure;
    }
}
