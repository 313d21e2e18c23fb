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
 * Who watches, and with what.
 *
 * @param changed to be called after an act, so that it shows at once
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

    /** Whether acts are offered; the engine decides on each. */
    boolean offersActs(Sight sight) {
        return actor.is(Actor.Role.CITY_OPERATOR)
                && sight.scene().isLive()
                && !sight.address().isWall();
    }

    /** Whatever went wrong, in plain words. */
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
