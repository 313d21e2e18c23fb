package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.rules.AlertThreshold;

/**
 * The settings of one rule for one device type, from a decision table row.
 *
 * @param attribute empty for a rule about the device itself
 * @param maxIndividualAlerts the number of devices that get individual alerts; beyond it, they are grouped by district
 * @param fromHour inclusive, in the office's time zone; the range may wrap around midnight
 */
record AlertRuleConfig(
        AlertRule rule,
        String attribute,
        AlertThreshold threshold,
        int priority,
        boolean opensCase,
        int maxIndividualAlerts,
        int fromHour,
        int untilHour,
        AlertEvidence.DecisionRef source) {

    /** The upper limit on the cases that one outage can open at once, whatever the table says. */
    private static final int INDIVIDUAL_ALERT_LIMIT = 100;

    /** The wait after a type's own limit of silence, in which the devices of one outage can join one alert. */
    private static final Duration OWN_LIMIT_DEBOUNCE = Duration.ofMinutes(1);

    /** @throws IllegalArgumentException if the row is invalid */
    static AlertRuleConfig of(AlertCaseType service, String deviceType, AlertEvidence.DecisionRef source) {
        Map<String, Object> cells = source.outputs();
        AlertRule rule = service.rule(cell(cells, "rule", String.class))
                .orElseThrow(() -> new IllegalArgumentException("this table has no rule " + cells.get("rule")));
        String attribute = rule.attributes().isEmpty() ? "" : cell(cells, "attribute", String.class);
        if (!rule.attributes().isEmpty() && !rule.attributes().contains(attribute)) {
            throw new IllegalArgumentException("attribute must be one of " + rule.attributes());
        }
        boolean perDevice = rule.isAboutDevice();
        Optional<Duration> ownLimit =
                Optional.ofNullable(service.silenceLimits().get(deviceType)).filter(_ -> rule == AlertRule.SILENT);
        return new AlertRuleConfig(
                rule,
                attribute,
                new AlertThreshold(
                        rule.measure(),
                        cell(cells, "raiseAt", Number.class).doubleValue(),
                        cell(cells, "clearAt", Number.class).doubleValue(),
                        durationCell(cells, "windowSeconds"),
                        ownLimit.isPresent() ? OWN_LIMIT_DEBOUNCE : durationCell(cells, "debounceSeconds"),
                        ownLimit.orElse(durationCell(cells, "silenceSeconds"))),
                intCell(cells, "priority", 1, 4),
                cell(cells, "opensCase", Boolean.class),
                perDevice ? intCell(cells, "mostAtOnce", 0, INDIVIDUAL_ALERT_LIMIT) : Integer.MAX_VALUE,
                perDevice ? intCell(cells, "fromHour", 0, 24) : 0,
                perDevice ? intCell(cells, "untilHour", 0, 24) : 24,
                source);
    }

    boolean isAllDay() {
        return untilHour - fromHour == 24;
    }

    boolean covers(int hour) {
        return fromHour <= untilHour ? fromHour <= hour && hour < untilHour : fromHour <= hour || hour < untilHour;
    }

    private static Duration durationCell(Map<String, Object> cells, String name) {
        return Duration.ofSeconds(intCell(cells, name, 0, (int) AlertThreshold.MAX_DURATION.toSeconds()));
    }

    private static int intCell(Map<String, Object> cells, String name, int min, int max) {
        double number = cell(cells, name, Number.class).doubleValue();
        if (number != Math.rint(number) || number < min || number > max) {
            throw new IllegalArgumentException(name + " must be a whole number from " + min + " to " + max);
        }
        return (int) number;
    }

    private static <T> T cell(Map<String, Object> cells, String name, Class<T> type) {
        if (!type.isInstance(cells.get(name))) {
            throw new IllegalArgumentException(name + " is missing or not a " + type.getSimpleName());
        }
        return type.cast(cells.get(name));
    }
}
