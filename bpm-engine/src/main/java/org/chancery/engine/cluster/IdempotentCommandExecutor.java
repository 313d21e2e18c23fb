package org.chancery.engine.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.CommandIdContext;
import org.chancery.engine.identity.RequestTraceContext;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes each command exactly once on the leader, however often it is sent. While the gate is open all earlier
 * outcomes are settled, so a record with the command's id either exists or never will.
 */
final class IdempotentCommandExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(IdempotentCommandExecutor.class);

    private final EngineServices services;
    private final Ledger ledger;
    private final BooleanSupplier open;
    private final Map<UUID, CompletableFuture<String>> inFlight = new ConcurrentHashMap<>();

    /** @param open whether this node can currently write */
    IdempotentCommandExecutor(EngineServices services, Ledger ledger, BooleanSupplier open) {
        this.services = services;
        this.ledger = ledger;
        this.open = open;
    }

    /**
     * @param firstAttempt true if the command cannot have been sent before; forwarded commands may arrive late or twice
     * @throws EngineException.NotCurrent if this node is not yet or no longer the leader; this call changed nothing
     */
    String execute(CommandCodec.Request request, boolean firstAttempt) {
        CompletableFuture<String> attempt = new CompletableFuture<>();
        CompletableFuture<String> existing = inFlight.putIfAbsent(request.id(), attempt);
        if (existing != null) {
            return awaitFirstAttempt(existing);
        }
        try {
            if (!open.getAsBoolean()) {
                throw notWritable();
            }
            String outcome = !firstAttempt && isRecorded(request)
                    ? request.command().previousResult(services, request.id())
                    : CommandIdContext.runWith(
                            request.id(), () -> request.command().execute(services));
            if (!sawCurrentState(request)) {
                throw new EngineException.NotCurrent(null);
            }
            attempt.complete(outcome);
            return outcome;
        } catch (RuntimeException e) {
            RuntimeException outcome = classifyFailure(request, e);
            attempt.completeExceptionally(outcome);
            throw outcome;
        } catch (Error e) {
            attempt.completeExceptionally(e);
            throw e;
        } finally {
            inFlight.remove(request.id(), attempt);
        }
    }

    private EngineException notWritable() {
        return isDiskFull() ? new EngineException.DiskFull(null) : new EngineException.NotCurrent(null);
    }

    /** Returns whether this node's disk is too full to accept writes. */
    boolean isDiskFull() {
        return ledger.disk().isLow();
    }

    /**
     * Chooses the error to report. A stopping node can fail at any point, and a node that lost its database may already
     * have executed the command.
     */
    private RuntimeException classifyFailure(CommandCodec.Request request, RuntimeException failure) {
        EngineException unknown = new EngineException.UnknownOutcome(request.id(), failure);
        try {
            return switch (failure) {
                case EngineException.NotCurrent notCurrent ->
                    notCurrent.isDatabaseUnavailable() || isRecorded(request) ? unknown : notCurrent;
                case EngineException.NoQuorum noQuorum -> isRecorded(request) ? unknown : noQuorum;
                case EngineException.UnknownOutcome unknownOutcome -> unknownOutcome;
                case EngineException.DiskFull full -> full;
                case EngineException.Failed failed -> isLeader() && !isRecorded(request) ? failed : unknown;
                case EngineException rejection ->
                    sawCurrentState(request) ? rejection : new EngineException.NotCurrent(null);
                default -> isLeader() && !isRecorded(request) ? failure : unknown;
            };
        } catch (RuntimeException stopped) {
            return unknown;
        }
    }

    private boolean isRecorded(CommandCodec.Request request) {
        return ledger.find(request.id()).isPresent();
    }

    /** Returns a command's record, if this node can find it. */
    Optional<AppendResult> findRecord(UUID id) {
        try {
            return ledger.find(id);
        } catch (LedgerException stopped) {
            return Optional.empty();
        }
    }

    /**
     * Checks for stale reads. A command without a record involved no quorum, so it may have run on a partitioned
     * leader.
     */
    private boolean sawCurrentState(CommandCodec.Request request) {
        return isRecorded(request)
                || ledger.messaging().map(ClusterMessaging::confirmLeadership).orElse(true);
    }

    /** Also checks the term, because the gate stays open briefly after the voter stops. */
    private boolean isLeader() {
        return open.getAsBoolean() && ledger.writableTerm().isPresent();
    }

    /** Returns the ledger size after a command. On failure the outcome is unknown until the next leader reports it. */
    private long sizeAfter(CommandCodec.Request request) {
        try {
            return ledger.head().size();
        } catch (RuntimeException stopped) {
            throw new EngineException.UnknownOutcome(request.id(), stopped);
        }
    }

    /** Makes a retry wait for the running attempt; two transactions with one id would be treated as one. */
    private static String awaitFirstAttempt(CompletableFuture<String> existing) {
        try {
            return existing.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException rejection ? rejection : e;
        }
    }

    /** Returns the term of this node's latest record. A leader starts each term with a record. */
    long latestTerm() {
        long size = ledger.head().size();
        return size == 0 ? 0 : ledger.leaf(size - 1).term();
    }

    /**
     * Executes a forwarded command and encodes the outcome. A command from an earlier term is rejected: it may have
     * been delayed for minutes, and its sender may since have learnt that it was not executed.
     */
    byte[] handleRequest(byte[] payload) {
        try {
            if (CommandCodec.decodeTerm(payload) < ledger.writableTerm().orElse(Long.MAX_VALUE)) {
                throw notWritable();
            }
            CommandCodec.Request request = CommandCodec.decodeRequest(payload);
            String outcome = RequestTraceContext.runWith(request.trace(), () -> execute(request, false));
            return CommandCodec.encode(new CommandCodec.Response(outcome, sizeAfter(request)));
        } catch (EngineException rejection) {
            if (rejection instanceof EngineException.Failed) {
                LOG.warn("A forwarded command failed", rejection);
            }
            return CommandCodec.encode(rejection);
        } catch (RuntimeException e) {
            LOG.error("A forwarded command could not be executed", e);
            return CommandCodec.encode(new EngineException.Failed(String.valueOf(e.getMessage()), e));
        }
    }
}
