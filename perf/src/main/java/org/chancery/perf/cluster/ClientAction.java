package org.chancery.perf.cluster;

import java.util.Locale;

/** A client's action on a case. All except finding a task are transitions. */
enum ClientAction {
    SUBMIT,
    FIND,
    CLAIM,
    COMPLETE;

    boolean isTransition() {
        return this != FIND;
    }

    /** Returns the action's name in requests to a {@link LoadTestNode}. */
    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
