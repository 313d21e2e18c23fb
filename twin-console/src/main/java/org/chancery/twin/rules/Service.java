package org.chancery.twin.rules;

import java.util.List;
import java.util.Locale;
import org.chancery.twin.Terms;

/** The services for which alerts open cases. Each has a decision table with its rules. */
enum Service {
    CTT(Terms.DETECTOR),
    CTE(Terms.AIR_STATION),
    IOT(
            Terms.POST,
            Terms.DETECTOR,
            Terms.AIR_STATION,
            Terms.METER,
            Terms.LAMP,
            Terms.SIGNAL,
            Terms.SIGN,
            Terms.BUS,
            Terms.BUS_LINE);

    private final List<String> types;

    Service(String... types) {
        this.types = List.of(types);
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String decision() {
        return key() + "-watch";
    }

    /** Returns the device types for which the table is evaluated. */
    List<String> types() {
        return types;
    }
}
