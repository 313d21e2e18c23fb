package org.chancery.engine;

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
        if (accessLogs.compareTo(MIN_ACCESS_LOGS) < 0 || notifications.toDays() < 1) {
            throw new IllegalArgumentException(
                    "chancery.retention.access-logs must be 184 days or more, and .notifications one day or more");
        }
    }
}
