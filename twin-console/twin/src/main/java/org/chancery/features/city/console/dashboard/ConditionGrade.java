package org.chancery.features.city.console.dashboard;

import java.util.List;
import java.util.Locale;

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
    static ConditionGrade of(double value, List<Double> limits) {
        return values()[(int) limits.stream().filter(limit -> value > limit).count()];
    }

    /** Returns the code used by style.js and city-map.css. */
    String digit() {
        return String.valueOf(ordinal());
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
