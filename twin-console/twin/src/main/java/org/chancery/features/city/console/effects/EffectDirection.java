package org.chancery.features.city.console.effects;

import java.util.Set;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.chancery.features.city.traffic.PlanEffect;
import org.chancery.features.city.twin.CityVocabulary;

/** The direction of a measured effect. */
enum EffectDirection {
    BETTER,
    WORSE,
    UNCHANGED,
    /** A change in an analyst-defined quantity whose desirable direction is unknown. */
    OTHER;

    private static final Set<String> LESS_IS_BETTER =
            Set.of(PlanEffect.METRIC, CityVocabulary.TRAVEL_TIME, CityVocabulary.AQI);
    private static final Set<String> MORE_IS_BETTER = Set.of("trusted");

    /** The natural relative variation of readings from one quarter of an hour to the next. */
    private static final double NOISE = 0.03;

    static EffectDirection of(Effect effect) {
        double delta = effect.after() - effect.before();
        if (Math.abs(delta) <= NOISE * Math.abs(effect.before())) {
            return UNCHANGED;
        }
        if (!hasKnownDirection(effect)) {
            return OTHER;
        }
        return delta < 0 == LESS_IS_BETTER.contains(effect.metric()) ? BETTER : WORSE;
    }

    static boolean hasKnownDirection(Effect effect) {
        return LESS_IS_BETTER.contains(effect.metric()) || MORE_IS_BETTER.contains(effect.metric());
    }
}
