package org.chancery.features.city.twin;

import java.util.List;
import java.util.Optional;

/**
 * What a traffic plan sets on one type of device.
 *
 * @param normalValue the attribute's value while no {@link PlanCommand} is in force
 */
public record TrafficControl(String type, String attribute, String normalValue) {

    public static final TrafficControl SIGNAL =
            new TrafficControl(CityVocabulary.SIGNAL, CityVocabulary.PROGRAMME, "normal");
    public static final TrafficControl SIGN = new TrafficControl(CityVocabulary.SIGN, CityVocabulary.MESSAGE, "blank");

    /** Only a case of release 1.0.0 gives buses priority. */
    public static final TrafficControl BUS_LINE =
            new TrafficControl(CityVocabulary.BUS_LINE, CityVocabulary.SERVICE, "normal");

    public static final List<TrafficControl> ALL = List.of(SIGNAL, SIGN, BUS_LINE);

    public static Optional<TrafficControl> of(CityEntity device) {
        return ALL.stream()
                .filter(control -> control.type.equals(device.type()))
                .findFirst();
    }
}
