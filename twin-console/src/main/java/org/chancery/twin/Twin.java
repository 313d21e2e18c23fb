package org.chancery.twin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;

/** The twin as people and their programs have it. Thread-safe; errors are {@link EngineException}s. */
public interface Twin {

    /**
     * The city without what personal devices report, their faults, orders and proofs. Of the shelves it has only
     * that of {@link Evidence}: others hold subscribers' secrets, and how many messages each household has sent.
     *
     * @throws EngineException.NotPermitted for others than city operators, analysts, auditors and administrators
     * @throws EngineException.NotCurrent while this node reads what the journal had when it started
     */
    Mirror mirror(Actor actor);

    /** Over what {@link #mirror} shows of the present. */
    Sparql sparql(Actor actor);

    /** What anybody may know of an entity: its name, unless it ever was in a dwelling. See {@link Entity#name}. */
    default Optional<String> publicName(String id, String languageTag) {
        Mirror mirror = mirror(ControlRoom.TWIN);
        return mirror.now().entity(id).filter(entity -> !mirror.isPersonal(id)).map(entity -> entity.name(languageTag));
    }

    /**
     * The evidence that a case of the city was opened with, then its orders; nothing of any other case. They are for whoever
     * may read that case, such as an inspector, who may not watch the city.
     */
    List<Exhibit> exhibits(Actor actor, String caseNumber);

    /** It asks who acts with each request. */
    Ngsi ngsi();

    Intake.Standing intake(Actor actor);

    Forecasts forecasts(Actor actor);

    /** By decision, why a table of rules cannot be used, in English. Its last good version holds, if there was one. */
    Map<String, String> brokenTables(Actor actor);

    /** Tells after each change, on the thread that applies it: return at once. Closing the handle ends it. */
    AutoCloseable onChange(Runnable listener);
}
