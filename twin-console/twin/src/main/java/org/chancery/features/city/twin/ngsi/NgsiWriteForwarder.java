package org.chancery.features.city.twin.ngsi;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.twin.NgsiService.Request;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;

/** Passes a write as a command to the leader, which repeats all checks. */
final class NgsiWriteForwarder {

    private static final int MAX_CONCURRENT_WRITES = 32;
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(2);

    /** The only headers that a write needs. The caller's credentials are not forwarded. */
    private static final Set<String> FORWARDED_HEADERS = Set.of("content-type", "link");

    private final NgsiWriteService service;
    private final TwinJournal journal;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_WRITES);

    /** Executes NGSI-LD writes on the node that leads the journal. */
    public interface NgsiWriteService extends AtMostOnceService {
        @Permission(Permission.Check.OBJECT)
        @Command(value = "ngsi.write", executor = Command.Executor.LEADER)
        Optional<Response> write(String id, Actor actor, Request request);
    }

    private record LocalNgsiWriter(TwinJournal journal, Function<NgsiRequestEnvelope, Optional<Response>> handler)
            implements NgsiWriteService {
        @Override
        public Optional<Response> write(String id, Actor actor, Request request) {
            return handler.apply(new NgsiRequestEnvelope(id, actor, request));
        }

        @Override
        public boolean isWritable() {
            return journal.isWritable();
        }

        @Override
        public boolean shouldForward() {
            return true;
        }
    }

    /**
     * @param localHandler handles a request locally; returns empty, having changed nothing, if this node is not the
     *     leader
     */
    NgsiWriteForwarder(
            Engine engine, TwinJournal journal, Function<NgsiRequestEnvelope, Optional<Response>> localHandler) {
        engine.register(NgsiWriteService.class, shard -> new LocalNgsiWriter(journal, localHandler));
        this.service = engine.service(NgsiWriteService.class);
        this.journal = journal;
    }

    /** @return empty if no node accepted the write within the election timeout; nothing was changed */
    Optional<Response> forward(NgsiRequestEnvelope envelope) {
        if (!permits.tryAcquire()) {
            return Optional.of(Kind.UNAVAILABLE
                    .exception("Too many concurrent writes. Nothing was changed. Try again.")
                    .toResponse());
        }
        try {
            return sendAndAwaitVisible(envelope);
        } finally {
            permits.release();
        }
    }

    /** Sends the write and waits briefly until it is visible on this node, so the caller can read its own write. */
    private Optional<Response> sendAndAwaitVisible(NgsiRequestEnvelope envelope) {
        CompletableFuture<Boolean> visible = new CompletableFuture<>();
        try (AutoCloseable subscription = journal.subscribe(events -> {
            if (NgsiAuditTrail.containsRequest(envelope, events)) {
                visible.complete(true);
            }
        })) {
            Optional<Response> reply = send(envelope);
            if (reply.filter(response -> response.status() < 300).isPresent() && !journal.isWritable()) {
                visible.completeOnTimeout(false, VISIBILITY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
            return reply;
        } catch (Exception e) {
            return Optional.of(Kind.UNKNOWN_OUTCOME
                    .exception("The leader did not respond, so the outcome is unknown. Check the current state before"
                            + " you retry.")
                    .toResponse());
        }
    }

    private Optional<Response> send(NgsiRequestEnvelope envelope) {
        Request original = envelope.request();
        Map<String, String> headers = new HashMap<>(original.headers());
        headers.keySet().retainAll(FORWARDED_HEADERS);
        Request request = new Request(original.method(), original.site(), original.target(), headers, original.body());
        return service.write(envelope.id(), envelope.actor(), request);
    }
}
