package org.chancery.engine.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes each command exactly once on the leader, however often it is sent. While the gate is open all earlier
 * outcomes are settled, so a record with the command's id either exists or never will. A standby of a shared ledger
 * executes its organisation's commands too, after it has caught up with a leader whose gate is open.
 */
final class IdempotentCommandExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(IdempotentCommandExecutor.class);

    private final ServiceRegistry registry;
    private final ServiceInvoker next;
    private final Ledger ledger;
    private final BooleanSupplier open;
    private final CommandRouter router;
    private final BooleanSupplier catchUp;
    private final Map<UUID, CompletableFuture<Object>> inFlight = new ConcurrentHashMap<>();

    /**
     * @param open whether this node can currently write
     * @param catchUp applies everything that the leader has committed; false on timeout
     */
    IdempotentCommandExecutor(
            ServiceRegistry registry,
            ServiceInvoker next,
            Ledger ledger,
            BooleanSupplier open,
            CommandRouter router,
            BooleanSupplier catchUp) {
        this.router = router;
        this.catchUp = catchUp;
        this.registry = registry;
        this.next = next;
        this.ledger = ledger;
        this.open = open;
    }

    /**
     * @param firstAttempt true if the command cannot have been sent before; forwarded commands may arrive late or twice
     * @throws EngineException.NotCurrent if this node is not yet or no longer the leader; this call changed nothing
     */
    Object execute(UUID id, Supplier<ServiceCall> command, boolean firstAttempt) {
        return execute(id, command, firstAttempt, next);
    }

    private Object execute(UUID id, Supplier<ServiceCall> command, boolean firstAttempt, ServiceInvoker next) {
        CompletableFuture<Object> attempt = new CompletableFuture<>();
        CompletableFuture<Object> existing = inFlight.putIfAbsent(id, attempt);
        if (existing != null) {
            return awaitFirstAttempt(existing);
        }
        try {
            if (!open.getAsBoolean() || isSubmitting() && !catchUp.getAsBoolean()) {
                throw notWritable();
            }
            Object outcome = !firstAttempt && isRecorded(id)
                    ? previousResult(id, command, next)
                    : CommandIdContext.runWith(id, () -> next.invoke(command.get()));
            if (!sawCurrentState(id)) {
                throw new EngineException.NotCurrent(null);
            }
            attempt.complete(outcome);
            return outcome;
        } catch (RuntimeException e) {
            RuntimeException outcome = classifyFailure(id, e);
            attempt.completeExceptionally(outcome);
            throw outcome;
        } catch (Error e) {
            attempt.completeExceptionally(e);
            throw e;
        } finally {
            inFlight.remove(id, attempt);
        }
    }

    /** Returns the result of a committed command. Never rejects it, because a rejection means that nothing changed. */
    private static Object previousResult(UUID id, Supplier<ServiceCall> command, ServiceInvoker next) {
        try {
            Optional<ServiceCall> retry = command.get().retryCall();
            return retry.isPresent() ? next.invoke(retry.get()) : RecordId.format(id);
        } catch (RuntimeException e) {
            throw new EngineException.UnknownOutcome(id, e);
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
    private RuntimeException classifyFailure(UUID id, RuntimeException failure) {
        EngineException unknown = new EngineException.UnknownOutcome(id, failure);
        try {
            return switch (failure) {
                case EngineException.NotCurrent notCurrent ->
                    notCurrent.isDatabaseUnavailable() || isRecorded(id) ? unknown : notCurrent;
                case EngineException.NoQuorum noQuorum -> isRecorded(id) ? unknown : noQuorum;
                case EngineException.UnknownOutcome unknownOutcome -> unknownOutcome;
                case EngineException.DiskFull full -> isRecorded(id) ? unknown : full;
                case EngineException.Failed failed -> canWrite() && !isRecorded(id) ? failed : unknown;
                case EngineException rejection ->
                    sawCurrentState(id) ? rejection : new EngineException.NotCurrent(null);
                default -> canWrite() && !isRecorded(id) ? failure : unknown;
            };
        } catch (RuntimeException stopped) {
            return unknown;
        }
    }

    private boolean isRecorded(UUID id) {
        return ledger.find(id).isPresent();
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
    private boolean sawCurrentState(UUID id) {
        return isRecorded(id)
                || isSubmitting()
                || ledger.messaging().map(ClusterMessaging::confirmLeadership).orElse(true);
    }

    /** Also checks the term, because the gate stays open briefly after the voter stops. */
    private boolean canWrite() {
        return open.getAsBoolean() && (ledger.writableTerm().isPresent() || isSubmitting());
    }

    private boolean isSubmitting() {
        return ledger.memberScope().isShared() && ledger.writableTerm().isEmpty();
    }

    /** Encodes a command's result. On failure the outcome is unknown until the next leader reports it. */
    private byte[] encodeResult(UUID id, Object result) {
        try {
            return CommandCodec.encode(
                    new CommandCodec.Response(result, ledger.head().size()));
        } catch (RuntimeException stopped) {
            throw new EngineException.UnknownOutcome(id, stopped);
        }
    }

    /** Makes a retry wait for the running attempt; two transactions with one id would be treated as one. */
    private static Object awaitFirstAttempt(CompletableFuture<Object> existing) {
        try {
            return existing.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException rejection ? rejection : e;
        }
    }

    /** Executes a call that another node has sent. */
    Object invokeForwarded(ServiceCall call) {
        return CommandSigner.executeForwarded(router.admit(call), next);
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
            CommandCodec.Request request = CommandCodec.decodeRequest(payload);
            if (request.term() < ledger.writableTerm().orElse(isSubmitting() ? latestTerm() : Long.MAX_VALUE)) {
                throw notWritable();
            }
            Supplier<ServiceCall> command = () -> CommandCodec.decodeCall(request, registry);
            Object outcome = RequestTraceContext.runWith(
                    request.trace(), () -> execute(request.id(), command, false, this::invokeForwarded));
            return encodeResult(request.id(), outcome);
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
