package org.chancery.engine.api.node;

import java.time.Duration;

/**
 * How long a node serves data that belongs to no service. The ledger keeps it for ever.
 *
 * @param accessLogs the time after which sign-ins and reads of personal data leave the database
 * @param notifications the time for which a notification is listed
 */
public record RetentionSettings(Duration accessLogs, Duration notifications) {

    /** The Cybersecurity Law of the PRC requires six months of logs. */
    private static final Duration MIN_ACCESS_LOGS = Duration.ofDays(184);

    /** Three years and one year. */
    public static final RetentionSettings DEFAULT = new RetentionSettings(Duration.ofDays(1_096), Duration.ofDays(366));

    public RetentionSettings {
        requireAtLeast("access-logs", accessLogs, MIN_ACCESS_LOGS);
        requireAtLeast("notifications", notifications, Duration.ofDays(1));
    }

    private static void requireAtLeast(String setting, Duration period, Duration minimum) {
        if (period.compareTo(minimum) < 0) {
            throw new IllegalArgumentException(
                    ("chancery.retention.%s is %d whole days, but must be at least %dd. Nothing was deleted."
                                    + " Correct it in node.properties; d means days, and m minutes")
                            .formatted(setting, period.toDays(), minimum.toDays()));
        }
    }
}
