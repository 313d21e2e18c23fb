package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.util.List;

/**
 * A detected breach that should have an alert.
 *
 * @param members the devices, in order of breach; the configuration and values are the first one's
 * @param grouped whether it groups too many devices for individual alerts; if so, no case is opened automatically
 * @param lookback how far back readings are relevant
 */
record RuleBreach(
        Key key,
        AlertRuleConfig config,
        List<String> members,
        double value,
        double threshold,
        boolean grouped,
        Duration lookback) {

    /**
     * Identifies a breach; at most one alert is active per key.
     *
     * @param rule the rule code
     */
    record Key(String rule, String subject) {}

    boolean opensCase() {
        return config.opensCase() && !grouped;
    }

    /** Returns the subject of the case. For a group, this is the first device, since an inspection needs one. */
    String caseSubject() {
        return grouped ? members.getFirst() : key.subject();
    }
}
