package org.chancery.features.city.console.dashboard;

import java.util.Locale;
import org.chancery.features.city.twin.CityDomain;

/** An entity's condition, in the few levels that a map can distinguish. Each layer has its own labels. */
enum ConditionGrade {
    LOW,
    MIDDLE,
    HIGH,
    HIGHEST,
    /** The latest reading is suspect. */
    DOUBTED,
    /** The device has not reported for three of its periods, or has never reported. */
    SILENT,
    /** The entity is not measured, or its measurements are withheld. */
    PLAIN;

    /** These thresholds are only for display; the decision tables determine when to act. */
    static ConditionGrade of(double value, CityDomain.Layer layer) {
        return values()[
                (int) layer.limits().stream()
                        .filter(limit -> layer.severity(value) > layer.severity(limit))
                        .count()];
    }

    /** Returns the code used by style.js and city-map.css. */
    String digit() {
        return String.valueOf(ordinal());
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
