package org.chancery.engine.erasure;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Erasures.Course;
import org.chancery.engine.Erasures.State;

/** Enforces that an erasure of any kind is decided once, by a data officer who did not request it. */
public final class TwoOfficers {

    private TwoOfficers() {}

    public static void requireOfficer(Actor actor) {
        if (!actor.is(Actor.Role.DATA_OFFICER)) {
            throw new NotPermitted("erasure.officers-only", Map.of());
        }
    }

    public static void requireSecond(Actor actor, Course erasure) {
        if (erasure.requestedBy().equals(actor.personId())) {
            throw new NotPermitted("erasure.second-person", Map.of());
        }
    }

    /** @throws AlreadyDone if it was already decided */
    public static <E extends Course> E waiting(E erasure) {
        if (erasure.state() != State.REQUESTED) {
            throw new AlreadyDone("erasure.decided-already", Map.of("by", erasure.decidedBy()));
        }
        return erasure;
    }
}
