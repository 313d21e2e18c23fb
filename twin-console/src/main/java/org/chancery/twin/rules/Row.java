package org.chancery.twin.rules;

import java.time.Duration;
import java.util.Map;
import org.chancery.rules.Threshold;
import org.chancery.twin.Evidence;

/**
 * The settings of one rule for one device type, from a decision table row.
 *
 * @param attribute empty for a rule about the device itself
 * @param mostAtOnce the number of devices that get individual alerts; beyond it, they are grouped by district
 * @param fromHour inclusive, in the office's time zone; the range may wrap around midnight
 */
record Row(
        Rule rule,
        String attribute,
        Threshold threshold,
        int priority,
        boolean opensCase,
        int mostAtOnce,
        int fromHour,
        int untilHour,
        Evidence.Table source) {

    /** The upper limit on the cases that one outage can open at once, whatever the table says. */
    private static final int MOST_AT_ONCE = 100;

    /** @throws IllegalArgumentException if the row is invalid */
    static Row of(Service service, Evidence.Table source) {
        Map<String, Object> cells = source.outputs();
        Rule rule = Rule.of(cell(cells, "rule", String.class))
                .filter(known -> known.service() == service)
                .orElseThrow(() -> new IllegalArgumentException("this table has no rule " + cells.get("rule")));
        String attribute = rule.attributes().isEmpty() ? "" : cell(cells, "attribute", String.class);
        if (!rule.attributes().isEmpty() && !rule.attributes().contains(attribute)) {
            throw new IllegalArgumentException("attribute must be one of " + rule.attributes());
        }
        boolean devices = service == Service.IOT;
        return new Row(
                rule,
                attribute,
                new Threshold(
                        rule.measure(),
                        cell(cells, "raiseAt", Number.class).doubleValue(),
                        cell(cells, "clearAt", Number.class).doubleValue(),
                        seconds(cells, "windowSeconds"),
                        seconds(cells, "debounceSeconds"),
                        seconds(cells, "silenceSeconds")),
                whole(cells, "priority", 1, 4),
                cell(cells, "opensCase", Boolean.class),
                devices ? whole(cells, "mostAtOnce", 0, MOST_AT_ONCE) : Integer.MAX_VALUE,
                devices ? whole(cells, "fromHour", 0, 24) : 0,
                devices ? whole(cells, "untilHour", 0, 24) : 24,
                source);
    }

    boolean isAllDay() {
        return untilHour - fromHour == 24;
    }

    boolean covers(int hour) {
        return fromHour <= untilHour ? fromHour <= hour && hour < untilHour : fromHour <= hour || hour < untilHour;
    }

    private static Duration seconds(Map<String, Object> cells, String name) {
        return Duration.ofSeconds(whole(cells, name, 0, (int) Threshold.LONGEST.toSeconds()));
    }

    private static int whole(Map<String, Object> cells, String name, int least, int most) {
        double number = cell(cells, name, Number.class).doubleValue();
        if (number != Math.rint(number) || number < least || number > most) {
            throw new IllegalArgumentException(name + " must be a whole number from " + least + " to " + most);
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
