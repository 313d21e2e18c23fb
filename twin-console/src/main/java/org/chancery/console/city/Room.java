package org.chancery.console.city;

import java.time.Instant;
import java.util.function.Supplier;
import org.chancery.console.access.Accounts;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Mirror;
import org.chancery.twin.Twin;

/**
 * The user and the services of a city view.
 *
 * @param changed must be called after an action, to refresh the view immediately
 */
record Room(
        Actor actor,
        Engine engine,
        Twin twin,
        Words words,
        Refusals refusals,
        Accounts accounts,
        LiveChanges live,
        Supplier<Instant> now,
        Runnable changed) {

    Mirror mirror() {
        return twin.mirror(actor);
    }

    /** Returns whether the UI offers actions. The engine still authorises each one. */
    boolean offersActs(Sight sight) {
        return actor.is(Actor.Role.CITY_OPERATOR)
                && sight.scene().isLive()
                && !sight.address().isWall();
    }

    /** Converts any exception to a user-friendly banner. */
    Notice notice(RuntimeException trouble) {
        if (trouble instanceof EngineException.InvalidInput unfit) {
            return new Notice(
                    Notice.Kind.PROBLEM,
                    refusals.title(unfit, words.locale()),
                    String.join(" ", refusals.problems(unfit, words.locale())));
        }
        return refusals.notice(
                trouble instanceof EngineException own ? own : new EngineException.Failed("city", trouble),
                words.locale());
    }
}
