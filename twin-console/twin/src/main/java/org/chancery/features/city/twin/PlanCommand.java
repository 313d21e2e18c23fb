package org.chancery.features.city.twin;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The value that puts a traffic plan in force on one device, such as {@code 3fa9c1d2 2027-01-04T01:00:00Z 33 3 10-40 3}.
 * See docs/reference/device-protocol.md.
 *
 * @param plan the first characters of the plan's hash
 * @param until when the device returns to normal, even if it has lost its connection
 * @param setting a signal's duration for each phase, or {@link #DIVERT}
 */
public record PlanCommand(String plan, Instant until, String setting) {

    public static final String DIVERT = "divert";

    private static final int PLAN_LENGTH = 8;

    public static PlanCommand of(String planHash, Instant until, String setting) {
        return new PlanCommand(planHash.substring(0, PLAN_LENGTH), until, setting);
    }

    /** Returns empty for any other value. */
    public static Optional<PlanCommand> parse(String value) {
        String[] parts = value.split(" ", 3);
        try {
            return parts.length < 3 || parts[0].length() != PLAN_LENGTH
                    ? Optional.empty()
                    : Optional.of(new PlanCommand(parts[0], Instant.parse(parts[1]), parts[2]));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    public String toValue() {
        return plan + " " + until + " " + setting;
    }
}
