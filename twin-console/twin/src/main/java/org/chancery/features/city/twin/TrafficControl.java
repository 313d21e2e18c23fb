package org.chancery.features.city.twin;

import java.util.List;
import java.util.Optional;
import org.chancery.features.city.twin.TrafficForecastService.Plan;

/**
 * What the traffic plans set on one type of device.
 *
 * @param firstPlan the first plan that sets the active value
 */
public record TrafficControl(String type, String attribute, String defaultValue, Plan firstPlan, String activeValue) {

    public static final TrafficControl SIGNAL =
            new TrafficControl(CityVocabulary.SIGNAL, CityVocabulary.PROGRAMME, "normal", Plan.A, "peak");
    public static final TrafficControl BUS_LINE =
            new TrafficControl(CityVocabulary.BUS_LINE, CityVocabulary.SERVICE, "normal", Plan.B, "priority");
    public static final TrafficControl SIGN =
            new TrafficControl(CityVocabulary.SIGN, CityVocabulary.MESSAGE, "blank", Plan.C, "divert");
    public static final List<TrafficControl> ALL = List.of(SIGNAL, BUS_LINE, SIGN);

    public static Optional<TrafficControl> of(CityEntity device) {
        return ALL.stream()
                .filter(control -> control.type.equals(device.type()))
                .findFirst();
    }

    public String valueFor(Plan plan) {
        return plan.compareTo(firstPlan) >= 0 ? activeValue : defaultValue;
    }

    public boolean accepts(String name, String value) {
        return attribute.equals(name) && (value.equals(defaultValue) || value.equals(activeValue));
    }
}
