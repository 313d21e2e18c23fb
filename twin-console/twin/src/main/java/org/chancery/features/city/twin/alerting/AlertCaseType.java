package org.chancery.features.city.twin.alerting;

import java.util.List;
import java.util.Locale;
import org.chancery.features.city.twin.CityVocabulary;

/** The services for which alerts open cases. Each has a decision table with its rules. */
enum AlertCaseType {
    CTT(CityVocabulary.DETECTOR),
    CTE(CityVocabulary.AIR_STATION),
    IOT(
            CityVocabulary.POST,
            CityVocabulary.DETECTOR,
            CityVocabulary.AIR_STATION,
            CityVocabulary.METER,
            CityVocabulary.LAMP,
            CityVocabulary.SIGNAL,
            CityVocabulary.SIGN,
            CityVocabulary.BUS,
            CityVocabulary.BUS_LINE);

    private final List<String> deviceTypes;

    AlertCaseType(String... deviceTypes) {
        this.deviceTypes = List.of(deviceTypes);
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String decision() {
        return key() + "-watch";
    }

    /** Returns the device types for which the table is evaluated. */
    List<String> deviceTypes() {
        return deviceTypes;
    }
}
