package org.chancery.engine.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.RequestTraceContext;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards commands to the leader. If the leader fails or loses leadership, the command is retried on the next leader,
 * which deduplicates it by id. The caller only notices a delay.
 */
final class LeaderForwarder {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderForwarder.class);

    /** The messaging topic for forwarded commands. */
    static final String TOPIC = "act";

    /** Covers a failover: an election and opening the new leader's gate take about three seconds. */
    static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

    /** A stopped or partitioned leader does not respond, so the leader is looked up again after this time. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /** Time limit while the leader is unchanged. A command may wait for keys and for its record. */
    private static final Duration MAX_EXECUTION_TIME = Duration.ofSeconds(30);

    private static final long RETRY_DELAY_MILLIS = 50;

    /** Marks a local commit, which is already visible and whose trace the gate has logged. */
    private static final long LOCAL_COMMIT = 0;

    private final ClusterMessaging members;
    private final IdempotentCommandExecutor executor;
    private final ClusteredServices.Replay replay;

    LeaderForwarder(ClusterMessaging members, IdempotentCommandExecutor executor, ClusteredServices.Replay replay) {
        this.members = members;
        this.executor = executor;
        this.replay = replay;
    }

    /**
     * Executes a command on the leader. Its changes are readable on this node when this returns.
     *
     * @throws EngineException.UnknownOutcome if the outcome could not be determined in time, or the changes are not
     *     visible on this node, where a caller would miss them and repeat the command
     * @throws EngineException for any other rejection; nothing was changed
     */
    String execute(EngineCommand command) {
        if (command.requiresLocalVisibility() && replay.hasDiverged()) {
            throw new EngineException.Diverged(null);
        }
        UUID id = UUID.randomUUID();
        CommandCodec.Response response = sendWithRetry(new CommandCodec.Request(id, command));
        if (!replay.await(response.size()) && command.requiresLocalVisibility()) {
            throw new EngineException.UnknownOutcome(id, null);
        }
        if (response.size() > LOCAL_COMMIT) {
            executor.findRecord(id).ifPresent(RequestTraceContext::onRecordCommitted);
        }
        return response.result();
    }

    private CommandCodec.Response sendWithRetry(CommandCodec.Request request) {
        UUID id = request.id();
        long started = System.nanoTime();
        long deadline = started + RETRY_TIMEOUT.toNanos();
        boolean outcomeUnknown = false;
        for (boolean retry = false; ; retry = true) {
            try {
                return sendOnce(request, !retry);
            } catch (NoResponseException e) {
                if (!outcomeUnknown) {
                    LOG.info("{}; retrying on the current leader", e.getMessage());
                }
                outcomeUnknown = true;
                boolean slow = members.leader().filter(e.target::equals).isPresent();
                sleepOrThrow(
                        slow ? started + MAX_EXECUTION_TIME.toNanos() : deadline,
                        new EngineException.UnknownOutcome(id, e));
            } catch (EngineException.UnknownOutcome e) {
                outcomeUnknown = true;
                sleepOrThrow(deadline, new EngineException.UnknownOutcome(id, e));
            } catch (EngineException.NotCurrent | EngineException.NoQuorum | EngineException.DiskFull e) {
                sleepOrThrow(deadline, outcomeUnknown ? new EngineException.UnknownOutcome(id, e) : e);
            }
        }
    }

    private static void sleepOrThrow(long deadline, EngineException lastError) {
        if (System.nanoTime() > deadline) {
            throw lastError;
        }
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw lastError;
        }
    }

    private CommandCodec.Response sendOnce(CommandCodec.Request request, boolean firstAttempt) {
        Optional<String> leader = members.leader();
        if (leader.isEmpty()) {
            throw executor.isDiskFull() ? new EngineException.DiskFull(null) : new EngineException.NoQuorum(null);
        }
        if (leader.get().equals(members.self())) {
            return new CommandCodec.Response(executor.execute(request, firstAttempt), LOCAL_COMMIT);
        }
        return CommandCodec.decodeResponse(send(leader.get(), request));
    }

    private byte[] send(String leader, CommandCodec.Request request) {
        try {
            return members.request(leader, TOPIC, CommandCodec.encode(request, executor.latestTerm()), REQUEST_TIMEOUT);
        } catch (LedgerException e) {
            throw new NoResponseException(leader, e);
        }
    }

    /** The leader did not respond, so it may or may not have executed the command. */
    private static final class NoResponseException extends RuntimeException {

        private final String target;

        private NoResponseException(String target, LedgerException cause) {
            super(cause.getMessage(), cause);
            this.target = target;
        }
    }
}
