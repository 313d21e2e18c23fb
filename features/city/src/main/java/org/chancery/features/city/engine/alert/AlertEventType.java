package org.chancery.features.city.engine.alert;

import java.util.Locale;

/** The events in an alert's life cycle. */
enum AlertEventType {
    RAISED,
    JOINED,
    ACKNOWLEDGED,
    ASSIGNED,
    ESCALATED,
    OVERDUE,
    SILENCED,
    CASE_OPENED,
    CASE_JOINED,
    CLEARED,
    LAPSED;

    /** Returns the transition type used in ledger records. */
    String transitionType() {
        return "alert-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
