package org.chancery.console.effects;

import java.util.Set;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.twin.Terms;

/** The direction of a measured effect. */
enum Change {
    BETTER,
    WORSE,
    UNCHANGED,
    /** A change in an analyst-defined quantity whose desirable direction is unknown. */
    OTHER;

    private static final Set<String> LESS_IS_BETTER = Set.of(Terms.TRAVEL_TIME, Terms.AQI);
    private static final Set<String> MORE_IS_BETTER = Set.of("trusted");

    /** The natural relative variation of readings from one quarter of an hour to the next. */
    private static final double NOISE = 0.03;

    static Change of(Effect effect) {
        double rise = effect.after() - effect.before();
        if (Math.abs(rise) <= NOISE * Math.abs(effect.before())) {
            return UNCHANGED;
        }
        if (!isKnown(effect)) {
            return OTHER;
        }
        return rise < 0 == LESS_IS_BETTER.contains(effect.what()) ? BETTER : WORSE;
    }

    static boolean isKnown(Effect effect) {
        return LESS_IS_BETTER.contains(effect.what()) || MORE_IS_BETTER.contains(effect.what());
    }
}
