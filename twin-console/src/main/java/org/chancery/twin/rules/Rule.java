package org.chancery.twin.rules;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.rules.Threshold.Measure;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** The alert rules. Only traffic and air rules lead to device commands, and they use only trusted readings. */
enum Rule {
    CONGESTION(Service.CTT, Terms.OCCUPANCY, Terms.QUEUE, Terms.SPEED, Terms.TRAVEL_TIME),
    POLLUTION(Service.CTE, Terms.AQI, Terms.PM25),
    LAMP_DARK(Service.IOT, Terms.POWER),
    LAMP_BY_DAY(Service.IOT, Terms.POWER),
    METER_BACKWARDS(Service.IOT, Terms.ENERGY),
    SPOOFED(Service.IOT),
    DRIFTING(Service.IOT),
    STUCK(Service.IOT),
    IMPOSSIBLE(Service.IOT),
    REPLAYED(Service.IOT),
    CLOCK_SHIFTED(Service.IOT),
    SILENT(Service.IOT);

    private final Service service;
    private final List<String> attributes;

    Rule(Service service, String... attributes) {
        this.service = service;
        this.attributes = List.of(attributes);
    }

    static Optional<Rule> of(String code) {
        return Arrays.stream(values()).filter(rule -> rule.code().equals(code)).findFirst();
    }

    /** Returns the code used in tables, alerts and message bundles. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Service service() {
        return service;
    }

    /** Returns the attributes that a table may choose from; empty for a rule about the device itself. */
    List<String> attributes() {
        return attributes;
    }

    Measure measure() {
        return switch (this) {
            case CONGESTION, POLLUTION, LAMP_DARK, LAMP_BY_DAY -> Measure.MEAN;
            default -> Measure.TOTAL;
        };
    }

    /**
     * Returns whether the rule applies. Personal devices get only message delivery rules, since a stuck or reversing
     * meter reveals household data.
     */
    boolean watches(Entity device) {
        return switch (this) {
            case REPLAYED, CLOCK_SHIFTED -> true;
            case SILENT -> device.value(Terms.PERIOD).orElse(null) instanceof Number;
            case CONGESTION ->
                !device.isPersonal()
                        && device.value(Terms.ENTRY).equals(Optional.of(true))
                        && !device.links(Terms.ON_CORRIDOR).isEmpty();
            case POLLUTION ->
                !device.isPersonal() && !device.links(Terms.IN_DISTRICT).isEmpty();
            default -> !device.isPersonal();
        };
    }

    /** Returns the alert subject for a device that this rule {@linkplain #watches applies to}. */
    String subject(Entity device) {
        return switch (service) {
            case CTT -> device.links(Terms.ON_CORRIDOR).getFirst();
            case CTE -> device.links(Terms.IN_DISTRICT).getFirst();
            case IOT -> device.id();
        };
    }
}
