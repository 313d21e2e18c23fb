package org.chancery.features.city.console.dashboard;

import java.time.Instant;
import java.util.function.Supplier;
import org.chancery.console.account.AccountStore;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * The user and the services of a city view.
 *
 * @param onChange must be called after an action, to refresh the view immediately
 */
record CityContext(
        Actor actor,
        Engine engine,
        DigitalTwin twin,
        TrafficForecastService forecasts,
        CityFormatter formatter,
        ErrorMessages errors,
        AccountStore accounts,
        UiChangeBroadcaster live,
        Supplier<Instant> now,
        Runnable onChange) {

    TwinReadModel readModel() {
        return twin.readModel(actor);
    }

    /** Returns whether the UI offers actions. The engine still authorises each one. */
    boolean canAct(CityViewModel view) {
        return actor.hasRole(Actor.Role.CITY_OPERATOR)
                && view.situation().isLive()
                && !view.location().isWall();
    }

    /** Converts any exception to a user-friendly banner. */
    MessageBanner errorBanner(RuntimeException error) {
        if (error instanceof EngineException.InvalidInput invalid) {
            return MessageBanner.problem(
                    errors.title(invalid, formatter.locale()),
                    String.join(" ", errors.problems(invalid, formatter.locale())));
        }
        return errors.banner(EngineException.of("city", error), formatter.locale());
    }
}
