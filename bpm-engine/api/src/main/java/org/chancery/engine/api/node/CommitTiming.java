package org.chancery.engine.api.node;

import java.time.Duration;
import java.util.Optional;

/**
 * The outcome and latency of one transaction at this node's commit gate, for metrics.
 *
 * @param errorCode code of the {@link EngineException} that rejected it; empty if it was committed
 * @param total the time from the commit call until the change was visible or rejected
 * @param quorum the part spent waiting for the ledger's quorum; zero if that stage was not reached
 */
public record CommitTiming(Optional<String> errorCode, Duration total, Duration quorum) {}
