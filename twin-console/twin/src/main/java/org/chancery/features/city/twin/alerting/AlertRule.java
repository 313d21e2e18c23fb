package org.chancery.features.city.twin.alerting;

import java.util.List;
import java.util.Optional;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.rules.AlertThreshold.Aggregation;

/**
 * An alert rule: one that a domain declares, or one of the constants, which are about a device itself. Only declared
 * rules lead to device commands, and they use only trusted readings.
 *
 * @param code the name in tables and alerts
 * @param attributes those that a table may choose from; empty if the rule counts faults
 * @see CityDomain.Alert
 */
record AlertRule(
        String code, String service, List<String> attributes, List<String> types, String subjectLink, String where) {

    /** The service of the rules about a device itself. */
    static final String INSPECTION = "iot";

    static final AlertRule LAMP_DARK = aboutDevice("lamp-dark", CityVocabulary.POWER);
    static final AlertRule LAMP_BY_DAY = aboutDevice("lamp-by-day", CityVocabulary.POWER);
    static final AlertRule METER_BACKWARDS = aboutDevice("meter-backwards", CityVocabulary.ENERGY);
    static final AlertRule SPOOFED = aboutDevice("spoofed");
    static final AlertRule DRIFTING = aboutDevice("drifting");
    static final AlertRule STUCK = aboutDevice("stuck");
    static final AlertRule IMPOSSIBLE = aboutDevice("impossible");
    static final AlertRule REPLAYED = aboutDevice("replayed");
    static final AlertRule CLOCK_SHIFTED = aboutDevice("clock-shifted");
    static final AlertRule SILENT = aboutDevice("silent");

    static final List<AlertRule> DEVICE_RULES = List.of(
            LAMP_DARK,
            LAMP_BY_DAY,
            METER_BACKWARDS,
            SPOOFED,
            DRIFTING,
            STUCK,
            IMPOSSIBLE,
            REPLAYED,
            CLOCK_SHIFTED,
            SILENT);

    private static AlertRule aboutDevice(String code, String... attributes) {
        return new AlertRule(code, INSPECTION, List.of(attributes), List.of(), "", "");
    }

    static AlertRule of(String code, CityDomain.Alert alert) {
        return new AlertRule(code, alert.service(), alert.attributes(), alert.types(), alert.subject(), alert.where());
    }

    boolean isAboutDevice() {
        return service.equals(INSPECTION);
    }

    Aggregation measure() {
        return attributes.isEmpty() || this == METER_BACKWARDS ? Aggregation.TOTAL : Aggregation.MEAN;
    }

    /**
     * Returns whether the rule applies. Personal devices get only message delivery rules, since a stuck or reversing
     * meter reveals household data.
     */
    boolean appliesTo(CityEntity device) {
        if (this == SILENT) {
            return device.value(CityVocabulary.PERIOD).orElse(null) instanceof Number;
        }
        return this == REPLAYED
                || this == CLOCK_SHIFTED
                || !device.isPersonal()
                        && (isAboutDevice() || types.contains(device.type()))
                        && (where.isEmpty() || device.value(where).equals(Optional.of(true)))
                        && (subjectLink.isEmpty() || !device.links(subjectLink).isEmpty());
    }

    /** Returns the alert subject for a device that this rule {@linkplain #appliesTo applies to}. */
    String subject(CityEntity device) {
        return subjectLink.isEmpty() ? device.id() : device.links(subjectLink).getFirst();
    }
}
