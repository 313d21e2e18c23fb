package org.chancery.engine;

import java.time.Duration;

/**
 * How often an engine node runs its periodic background tasks. These are intervals in real time, independent of the
 * engine's clock. They are not timeouts: a shorter one makes a task run sooner and never makes a call fail.
 *
 * @param rounds pause between two runs of the leader's background tasks (notices, messages, escalations and others)
 * @param jobPolling longest pause of the idle job executor, which backs off from a tenth of it
 * @param selfCheck time between the starts of two comparisons of the database with the ledger
 * @param stateAgreement pause between two comparisons of a standby's state hash with the leader's
 */
public record TimerSettings(Duration rounds, Duration jobPolling, Duration selfCheck, Duration stateAgreement) {

    /** The intervals used in production. */
    public static final TimerSettings DEFAULT = new TimerSettings(
            Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(10));
}
