package org.chancery.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.twin.NgsiService.Request;
import org.chancery.twin.NgsiService.Response;
import org.chancery.twin.TwinJournal;
import org.chancery.twin.ngsi.NgsiException.Kind;

/**
 * Forwards a write over the cluster connections to the leader, which repeats all checks. A write sent to a dead leader
 * has an unknown outcome, so the leader is probed first. The probe can safely be retried until an election finishes.
 */
final class NgsiWriteForwarder {

    static final String LEADER_PROBE = "ngsi-leads";
    static final String WRITE = "ngsi-write";

    private static final byte[] YES = {1};
    private static final byte[] NO = {};
    private static final int MAX_CONCURRENT_WRITES = 32;
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(60);

    /** The only headers that a write needs. The caller's credentials are not forwarded. */
    private static final Set<String> FORWARDED_HEADERS = Set.of("content-type", "link");

    private final ClusterMessaging members;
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
        members.registerHandler(LEADER_PROBE, payload -> journal.isWritable() ? YES : NO);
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
            long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
            while (System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted()) {
                Optional<Response> reply = journal.isWritable()
                        ? localHandler.apply(envelope)
                        : members.leader()
                                .filter(this::isLeader)
                                .flatMap(leader -> sendAndAwaitVisible(leader, envelope));
                if (reply.isPresent()) {
                    return reply;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
            return Optional.empty();
        } finally {
            permits.release();
        }
    }

    private boolean isLeader(String member) {
        try {
            return !member.equals(members.self())
                    && Arrays.equals(YES, members.request(member, LEADER_PROBE, NO, RESPONSE_TIMEOUT));
        } catch (LedgerException e) {
            return false;
        }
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
