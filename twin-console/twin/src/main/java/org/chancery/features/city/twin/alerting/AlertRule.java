package org.chancery.features.city.twin.alerting;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.rules.AlertThreshold.Aggregation;

/** The alert rules. Only traffic and air rules lead to device commands, and they use only trusted readings. */
enum AlertRule {
    CONGESTION(
            AlertCaseType.CTT,
            CityVocabulary.OCCUPANCY,
            CityVocabulary.QUEUE,
            CityVocabulary.SPEED,
            CityVocabulary.TRAVEL_TIME),
    POLLUTION(AlertCaseType.CTE, CityVocabulary.AQI, CityVocabulary.PM25),
    LAMP_DARK(AlertCaseType.IOT, CityVocabulary.POWER),
    LAMP_BY_DAY(AlertCaseType.IOT, CityVocabulary.POWER),
    METER_BACKWARDS(AlertCaseType.IOT, CityVocabulary.ENERGY),
    SPOOFED(AlertCaseType.IOT),
    DRIFTING(AlertCaseType.IOT),
    STUCK(AlertCaseType.IOT),
    IMPOSSIBLE(AlertCaseType.IOT),
    REPLAYED(AlertCaseType.IOT),
    CLOCK_SHIFTED(AlertCaseType.IOT),
    SILENT(AlertCaseType.IOT);

    private final AlertCaseType service;
    private final List<String> attributes;

    AlertRule(AlertCaseType service, String... attributes) {
        this.service = service;
        this.attributes = List.of(attributes);
    }

    static Optional<AlertRule> of(String code) {
        return Arrays.stream(values()).filter(rule -> rule.code().equals(code)).findFirst();
    }

    /** Returns the code used in tables, alerts and message bundles. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    AlertCaseType service() {
        return service;
    }

    /** Returns the attributes that a table may choose from; empty for a rule about the device itself. */
    List<String> attributes() {
        return attributes;
    }

    Aggregation measure() {
        return switch (this) {
            case CONGESTION, POLLUTION, LAMP_DARK, LAMP_BY_DAY -> Aggregation.MEAN;
            default -> Aggregation.TOTAL;
        };
    }

    /**
     * Returns whether the rule applies. Personal devices get only message delivery rules, since a stuck or reversing
     * meter reveals household data.
     */
    boolean appliesTo(CityEntity device) {
        return switch (this) {
            case REPLAYED, CLOCK_SHIFTED -> true;
            case SILENT -> device.value(CityVocabulary.PERIOD).orElse(null) instanceof Number;
            case CONGESTION ->
                !device.isPersonal()
                        && device.value(CityVocabulary.ENTRY).equals(Optional.of(true))
                        && !device.links(CityVocabulary.ON_CORRIDOR).isEmpty();
            case POLLUTION ->
                !device.isPersonal()
                        && !device.links(CityVocabulary.IN_DISTRICT).isEmpty();
            default -> !device.isPersonal();
        };
    }

    /** Returns the alert subject for a device that this rule {@linkplain #appliesTo applies to}. */
    String subject(CityEntity device) {
        return switch (service) {
            case CTT -> device.links(CityVocabulary.ON_CORRIDOR).getFirst();
            case CTE -> device.links(CityVocabulary.IN_DISTRICT).getFirst();
            case IOT -> device.id();
        };
    }
}
