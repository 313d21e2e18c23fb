package org.chancery.features.city.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.chancery.engine.LeaderProbe;
import org.chancery.engine.SideLedgerAdminService;
import org.chancery.features.city.twin.NgsiService.Request;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;
import org.chancery.ledger.ClusterMessaging;

/** Forwards a write over the cluster connections to the probed leader, which repeats all checks. */
final class NgsiWriteForwarder {

    static final String LEADER_PROBE = "ngsi-leads";
    static final String WRITE = "ngsi-write";
    private static final byte[] NO = {};
    private static final int MAX_CONCURRENT_WRITES = 32;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(60);

    /** The only headers that a write needs. The caller's credentials are not forwarded. */
    private static final Set<String> FORWARDED_HEADERS = Set.of("content-type", "link");

    private final ClusterMessaging members;
    private final LeaderProbe probe;
    private final TwinJournal journal;
    private final Function<NgsiRequestEnvelope, Optional<Response>> localHandler;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_WRITES);

    /**
     * @param localHandler handles a request locally; returns empty, having changed nothing, if this node is not the
     *     leader
     */
    NgsiWriteForwarder(
            ClusterMessaging members,
            TwinJournal journal,
            Function<NgsiRequestEnvelope, Optional<Response>> localHandler) {
        this.members = members;
        this.journal = journal;
        this.localHandler = localHandler;
        this.probe = new LeaderProbe(members, LEADER_PROBE, ledger -> journal.isWritable());
        members.registerHandler(
                WRITE,
                envelope -> localHandler
                        .apply(NgsiJson.read(new String(envelope, UTF_8), NgsiRequestEnvelope.class))
                        .map(response -> NgsiJson.write(response).getBytes(UTF_8))
                        .orElse(NO));
    }

    /** @return empty if no node accepted the write within the election timeout; nothing was changed */
    Optional<Response> forward(NgsiRequestEnvelope envelope) {
        if (!permits.tryAcquire()) {
            return Optional.of(Kind.UNAVAILABLE
                    .exception("Too many concurrent writes. Nothing was changed. Try again.")
                    .toResponse());
        }
        try {
            return LeaderProbe.retryDuringElection(() -> true, () -> attempt(envelope));
        } finally {
            permits.release();
        }
    }

    private Optional<Response> attempt(NgsiRequestEnvelope envelope) {
        return journal.isWritable()
                ? localHandler.apply(envelope)
                : members.leader()
                        .filter(leader -> probe.isRemoteLeader(leader, SideLedgerAdminService.READINGS))
                        .flatMap(leader -> sendAndAwaitVisible(leader, envelope));
    }

    /** Sends the write and waits briefly until it is visible on this node, so the caller can read its own write. */
    private Optional<Response> sendAndAwaitVisible(String leader, NgsiRequestEnvelope envelope) {
        CompletableFuture<Boolean> visible = new CompletableFuture<>();
        try (AutoCloseable subscription = journal.subscribe(events -> {
            if (NgsiAuditTrail.containsRequest(envelope, events)) {
                visible.complete(true);
            }
        })) {
            Optional<Response> reply = send(leader, envelope);
            if (reply.filter(response -> response.status() < 300).isPresent()) {
                visible.completeOnTimeout(false, RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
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

    private Optional<Response> send(String leader, NgsiRequestEnvelope envelope) {
        Request original = envelope.request();
        Map<String, String> headers = new HashMap<>(original.headers());
        headers.keySet().retainAll(FORWARDED_HEADERS);
        Request request = new Request(original.method(), original.site(), original.target(), headers, original.body());
        byte[] payload = NgsiJson.write(new NgsiRequestEnvelope(envelope.id(), envelope.actor(), request))
                .getBytes(UTF_8);
        return Optional.of(members.request(leader, WRITE, payload, COMMIT_TIMEOUT))
                .filter(reply -> reply.length > 0)
                .map(reply -> NgsiJson.read(new String(reply, UTF_8), Response.class));
    }
}
