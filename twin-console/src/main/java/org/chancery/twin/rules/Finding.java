package org.chancery.twin.rules;

import java.time.Duration;
import java.util.List;

/**
 * A detected breach that should have an alert.
 *
 * @param members the devices, in order of breach; the configuration and values are the first one's
 * @param crowd whether it groups too many devices for individual alerts; if so, no case is opened automatically
 * @param reach how far back readings are relevant
 */
record Finding(Key key, Row row, List<String> members, double value, double threshold, boolean crowd, Duration reach) {

    /**
     * Identifies a breach; at most one alert is active per key.
     *
     * @param rule the rule code
     */
    record Key(String rule, String subject) {}

    boolean opensCase() {
        return row.opensCase() && !crowd;
    }

    /** Returns the subject of the case. For a group, this is the first device, since an inspection needs one. */
    String caseSubject() {
        return crowd ? members.getFirst() : key.subject();
    }
}
