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
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.twin.Journal;
import org.chancery.twin.Ngsi.Request;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.ngsi.Problem.Kind;

/**
 * Forwards a write over the cluster connections to the leader, which repeats all checks. A write sent to a dead leader
 * has an unknown outcome, so the leader is probed first. The probe can safely be retried until an election finishes.
 */
final class Relay {

    static final String LEADS = "ngsi-leads";
    static final String WRITE = "ngsi-write";

    private static final byte[] YES = {1};
    private static final byte[] NO = {};
    private static final int MOST_AT_ONCE = 32;
    private static final Duration ELECTION = Duration.ofSeconds(10);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration COMMIT = Duration.ofSeconds(60);

    /** The only headers that a write needs. The caller's credentials are not forwarded. */
    private static final Set<String> PASSED_ON = Set.of("content-type", "link");

    private final Members members;
    private final Journal journal;
    private final Function<Errand, Optional<Response>> here;
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);

    /** @param here handles a request locally; returns empty, having changed nothing, if this node is not the leader */
    Relay(Members members, Journal journal, Function<Errand, Optional<Response>> here) {
        this.members = members;
        this.journal = journal;
        this.here = here;
        members.answer(LEADS, question -> journal.isWritable() ? YES : NO);
        members.answer(
                WRITE,
                errand -> here.apply(Json.read(new String(errand, UTF_8), Errand.class))
                        .map(response -> Json.write(response).getBytes(UTF_8))
                        .orElse(NO));
    }

    /** @return empty if no node accepted the write within the election timeout; nothing was changed */
    Optional<Response> take(Errand errand) {
        if (!places.tryAcquire()) {
            return Optional.of(Kind.UNAVAILABLE
                    .because("Too many concurrent writes. Nothing was changed. Try again.")
                    .response());
        }
        try {
            long end = System.nanoTime() + ELECTION.toNanos();
            while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
                Optional<Response> answer = journal.isWritable()
                        ? here.apply(errand)
                        : members.leader().filter(this::leads).flatMap(leader -> shown(leader, errand));
                if (answer.isPresent()) {
                    return answer;
                }
                LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            }
            return Optional.empty();
        } finally {
            places.release();
        }
    }

    private boolean leads(String member) {
        try {
            return !member.equals(members.self()) && Arrays.equals(YES, members.ask(member, LEADS, NO, ANSWER));
        } catch (LedgerException away) {
            return false;
        }
    }

    /** Sends the write and waits briefly until it is visible on this node, so the caller can read its own write. */
    private Optional<Response> shown(String leader, Errand errand) {
        CompletableFuture<Boolean> shown = new CompletableFuture<>();
        try (AutoCloseable following = journal.follow(events -> {
            if (Authors.tellOf(errand, events)) {
                shown.complete(true);
            }
        })) {
            Optional<Response> answer = ask(leader, errand);
            if (answer.filter(response -> response.status() < 300).isPresent()) {
                shown.completeOnTimeout(false, ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
            return answer;
        } catch (Exception silent) {
            return Optional.of(Kind.UNKNOWN_OUTCOME
                    .because("The leader did not respond, so the outcome is unknown. Check the current state before"
                            + " you retry.")
                    .response());
        }
    }

    private Optional<Response> ask(String leader, Errand errand) {
        Request whole = errand.request();
        Map<String, String> headers = new HashMap<>(whole.headers());
        headers.keySet().retainAll(PASSED_ON);
        Request request = new Request(whole.method(), whole.site(), whole.target(), headers, whole.body());
        byte[] question =
                Json.write(new Errand(errand.id(), errand.actor(), request)).getBytes(UTF_8);
        return Optional.of(members.ask(leader, WRITE, question, COMMIT))
                .filter(answer -> answer.length > 0)
                .map(answer -> Json.read(new String(answer, UTF_8), Response.class));
    }
}
