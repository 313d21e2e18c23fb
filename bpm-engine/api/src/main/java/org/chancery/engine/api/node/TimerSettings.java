package org.chancery.engine.api.node;

import java.time.Duration;

/**
 * The intervals of an engine node's periodic background tasks, in real time and independent of the engine's clock. They
 * are not timeouts: a shorter interval makes a task run sooner and never makes a call fail.
 *
 * @param leaderTasks delay between runs of the leader's background tasks (notifications, messages, escalations and
 *     others)
 * @param jobPolling maximum delay of the idle job executor, which backs off from a tenth of it
 * @param integrityScan time between the starts of two comparisons of the database with the ledger
 * @param stateComparison delay between comparisons of a standby's state hash with the leader's
 */
public record TimerSettings(
        Duration leaderTasks, Duration jobPolling, Duration integrityScan, Duration stateComparison) {

    /** The intervals used in production. */
    public static final TimerSettings DEFAULT = new TimerSettings(
            Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(10));
}
