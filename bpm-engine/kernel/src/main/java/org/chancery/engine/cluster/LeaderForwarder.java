package org.chancery.engine.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards commands to the leader. If the leader fails or loses leadership, the command is retried on the next leader,
 * which deduplicates it by id. The caller only notices a delay. See {@link AtMostOnceService} for the exception. On a
 * shared ledger, a command goes to the node that the {@link CommandRouter} names instead.
 */
public final class LeaderForwarder implements ServiceInvoker {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderForwarder.class);

    /** The messaging topic for forwarded commands. */
    private static final String TOPIC = "command";

    public static final String PROBE_TOPIC = "command-probe";
    public static final String AT_MOST_ONCE_TOPIC = "command-once";
    private static final byte[] WRITABLE = {1};

    /** Time limit for an at-most-once command, which may be a long poll. */
    private static final Duration AT_MOST_ONCE_TIMEOUT = Duration.ofSeconds(60);

    /** Covers a failover: an election and opening the new leader's gate take about three seconds. */
    static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

    /** A stopped or partitioned leader does not respond, so the leader is looked up again after this time. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /** A command with a file gets more time: each retry would send the file again. */
    private static final int MIN_BYTES_PER_MILLI = 1_000;

    /** Time limit while the leader is unchanged. A command may wait for keys and for its record. */
    private static final Duration MAX_EXECUTION_TIME = Duration.ofSeconds(30);

    private static final long RETRY_DELAY_MILLIS = 50;

    /** Marks a local commit, which is already visible and whose trace the gate has logged. */
    private static final long LOCAL_COMMIT = 0;

    private final ServiceRegistry registry;
    private final ClusterMessaging members;
    private final IdempotentCommandExecutor executor;
    private final ServiceInvoker next;
    private final Replay replay;
    private final CommandSigner signer;
    private final CommandRouter router;
    private final Ledger ledger;

    /** The progress of applying the ledger to this node's state. */
    public interface Replay {

        /** Returns whether replay has stopped permanently. */
        boolean hasDiverged();

        /** Waits until the given number of leaves is applied; returns false on timeout. */
        boolean await(long size);

        /** Waits until everything that is committed now is applied; returns false on timeout. */
        boolean catchUp();
    }

    /**
     * Also registers this node to execute forwarded commands while it is the leader.
     *
     * @param next executes calls on this node
     * @param open whether this node can currently write
     */
    public LeaderForwarder(
            ServiceRegistry registry,
            ServiceInvoker next,
            Ledger ledger,
            ClusterMessaging members,
            BooleanSupplier open,
            Replay replay,
            CommandSigner signer,
            CommandRouter router) {
        this.router = router;
        this.ledger = ledger;
        this.signer = signer;
        this.registry = registry;
        this.members = members;
        this.executor = new IdempotentCommandExecutor(registry, next, ledger, open, router, () -> replay.catchUp());
        this.next = next;
        this.replay = replay;
        members.registerHandler(TOPIC, executor::handleRequest);
        members.registerHandler(PROBE_TOPIC, this::handleProbe);
        members.registerHandler(AT_MOST_ONCE_TOPIC, this::handleAtMostOnce);
    }

    @Override
    public Object invoke(ServiceCall call) {
        Optional<Command> command = call.command();
        if (command.isEmpty()) {
            return next.invoke(call);
        }
        Optional<AtMostOnceService> service = command.map(Command::value).flatMap(registry::findAtMostOnceService);
        return service.isPresent()
                ? executeAtMostOnce(call, command.get(), service.get())
                : execute(call, command.get());
    }

    /**
     * Executes a command on the leader. Its changes are readable on this node when this returns, unless it waives
     * {@link Command#readYourWrites}.
     *
     * @throws EngineException.UnknownOutcome if the outcome could not be determined in time, or the changes are not
     *     visible on this node, where a caller would miss them and repeat the command
     * @throws EngineException for any other rejection; nothing was changed
     */
    private Object execute(ServiceCall call, Command command) {
        if (command.readYourWrites() && replay.hasDiverged()) {
            throw new EngineException.Diverged(null);
        }
        UUID id = UUID.randomUUID();
        CommandCodec.Response response = sendWithRetry(id, call, router.findExecutor(call));
        if (command.readYourWrites() && !replay.await(response.size())) {
            throw new EngineException.UnknownOutcome(id, null);
        }
        if (response.size() > LOCAL_COMMIT) {
            executor.findRecord(id).ifPresent(RequestTraceContext::onRecordCommitted);
        }
        return response.result();
    }

    /** @param owner the node that must execute the command; empty for the leader */
    private CommandCodec.Response sendWithRetry(UUID id, ServiceCall call, Optional<String> owner) {
        long started = System.nanoTime() + fileAllowance(call).toNanos();
        long deadline = started + RETRY_TIMEOUT.toNanos();
        boolean outcomeUnknown = false;
        for (boolean retry = false; ; retry = true) {
            try {
                return sendOnce(id, call, owner.or(members::leader), !retry);
            } catch (NoResponseException e) {
                if (!outcomeUnknown) {
                    LOG.info("{}; retrying", e.getMessage());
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

    /** Returns the time to forward and commit a command's files twice, so that it too survives a failover. */
    private static Duration fileAllowance(ServiceCall call) {
        long bytes = call.arguments().stream()
                .mapToLong(argument -> argument instanceof byte[] file ? file.length : 0)
                .sum();
        return Duration.ofMillis(4 * bytes / MIN_BYTES_PER_MILLI);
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

    private CommandCodec.Response sendOnce(UUID id, ServiceCall call, Optional<String> leader, boolean firstAttempt) {
        if (leader.isEmpty()) {
            throw executor.isDiskFull() ? new EngineException.DiskFull(null) : new EngineException.NoQuorum(null);
        }
        if (leader.get().equals(members.self())) {
            return new CommandCodec.Response(executor.execute(id, () -> call, firstAttempt), LOCAL_COMMIT);
        }
        byte[] response = send(leader.get(), id, call);
        try {
            return CommandCodec.decodeResponse(response, call.method().getGenericReturnType());
        } catch (IllegalArgumentException unreadable) {
            throw new EngineException.UnknownOutcome(id, unreadable);
        }
    }

    private byte[] send(String leader, UUID id, ServiceCall call) {
        byte[] request = CommandCodec.encode(id, call, executor.latestTerm());
        Duration timeout = REQUEST_TIMEOUT.plusMillis(request.length / MIN_BYTES_PER_MILLI);
        try {
            return request(leader, TOPIC, id, call, request, timeout);
        } catch (LedgerException e) {
            throw new NoResponseException(leader, e);
        }
    }

    private byte[] request(String node, String topic, UUID id, ServiceCall call, byte[] request, Duration timeout) {
        return ledger.memberScope()
                .shared()
                .flatMap(roster -> roster.findByNode(node))
                .map(other -> signer.whilePending(
                        id, call, other, () -> members.requestAsSelf(node, topic, request, timeout)))
                .orElseGet(() -> members.request(node, topic, request, timeout));
    }

    /** Waits out an election. Repeats only what changed nothing: the probe, or a command that was declined. */
    private Optional<?> executeAtMostOnce(ServiceCall call, Command command, AtMostOnceService service) {
        long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (service.shouldForward()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            Optional<?> result = service.isWritable()
                    ? (Optional<?>) next.invoke(call)
                    : members.leader()
                            .filter(leader -> !leader.equals(members.self()) && probe(leader, command))
                            .flatMap(leader -> sendAtMostOnce(leader, call, command));
            if (result.isPresent()) {
                return result;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_DELAY_MILLIS));
        }
        return Optional.empty();
    }

    private boolean probe(String leader, Command command) {
        try {
            byte[] name = command.value().getBytes(StandardCharsets.UTF_8);
            return Arrays.equals(WRITABLE, members.request(leader, PROBE_TOPIC, name, REQUEST_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    private byte[] handleProbe(byte[] command) {
        return registry.findAtMostOnceService(new String(command, StandardCharsets.UTF_8))
                .filter(AtMostOnceService::isWritable)
                .map(service -> WRITABLE)
                .orElse(new byte[0]);
    }

    /** @throws EngineException.UnknownOutcome with a cause that says why there is no response */
    private Optional<?> sendAtMostOnce(String leader, ServiceCall call, Command command) {
        UUID id = UUID.randomUUID();
        byte[] request = CommandCodec.encode(id, call, 0); // no term: it is never retried on a later leader
        Future<CommandCodec.Response> response = CompletableFuture.supplyAsync(
                () -> CommandCodec.decodeResponse(
                        request(leader, AT_MOST_ONCE_TOPIC, id, call, request, AT_MOST_ONCE_TIMEOUT),
                        call.method().getGenericReturnType()),
                Thread::startVirtualThread);
        while (true) {
            boolean replaced = members.leader().filter(leader::equals).isEmpty();
            try {
                return (Optional<?>) response.get(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .result();
            } catch (TimeoutException timeout) {
                if (replaced && command.abandonOnLeaderChange()) {
                    throw new EngineException.UnknownOutcome(
                            id, new TimeoutException(leader + " is no longer the leader"));
                }
            } catch (ExecutionException failed) {
                throw new EngineException.UnknownOutcome(id, failed.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new EngineException.UnknownOutcome(id, new InterruptedException("this node is stopping"));
            }
        }
    }

    /** An exception fails the request, so the sender reports an unknown outcome. */
    private byte[] handleAtMostOnce(byte[] payload) {
        CommandCodec.Request request = CommandCodec.decodeRequest(payload);
        Optional<?> result = registry.findAtMostOnceService(request.command())
                .flatMap(service -> (Optional<?>) executor.invokeForwarded(CommandCodec.decodeCall(request, registry)));
        return CommandCodec.encode(new CommandCodec.Response(result, 0));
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
