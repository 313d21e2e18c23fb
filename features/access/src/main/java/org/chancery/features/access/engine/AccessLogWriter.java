package org.chancery.features.access.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.identity.ActorContext;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.engine.AccessLogService.PendingEntry;
import org.chancery.ledger.Sha256;

/**
 * Sends one node's reads to the shard's leader, and waits until they are committed. Concurrent callers share a record.
 * Thread-safe.
 */
final class AccessLogWriter {

    /** An open page reads its data again on every change in the system. Within this time, that is one read. */
    static final Duration REPEAT_INTERVAL = Duration.ofMinutes(15);

    private static final int MAX_READS_PER_RECORD = 100;
    private static final int MAX_REMEMBERED = 20_000;

    private final AccessContext context;
    private final Queue<QueuedRead> queue = new ConcurrentLinkedQueue<>();
    private final Lock lock = new ReentrantLock();
    private final Condition sent = lock.newCondition();

    /** Whether a caller is sending a batch. Guarded by the lock. */
    private boolean sending;

    /** When each recent read was recorded, by the hash of its entries. */
    private final Map<String, Instant> recorded = new ConcurrentHashMap<>();

    /** @param accepted false if the consent that the read relies on has ended */
    private record QueuedRead(List<PendingEntry> entries, CompletableFuture<Boolean> accepted) {}

    AccessLogWriter(AccessContext context) {
        this.context = context;
    }

    /** Gives the entries of one read their common id. */
    static List<PendingEntry> identify(List<PendingEntry> drafts) {
        String id = EntryCodec.newId();
        return drafts.stream()
                .map(draft -> draft.withEntry(
                        draft.entry().withIdAndTime(id, draft.entry().at()), draft.consents()))
                .toList();
    }

    /**
     * @param reads the entries of each read, without ids
     * @throws EngineException if one is not recorded, or its consent has ended
     */
    void write(List<List<PendingEntry>> reads) {
        Instant now = context.now();
        List<List<PendingEntry>> fresh =
                reads.stream().distinct().filter(read -> !isRepeat(read, now)).toList();
        List<QueuedRead> own = fresh.stream()
                .map(read -> new QueuedRead(identify(read), new CompletableFuture<>()))
                .toList();
        if (fresh.stream().anyMatch(read -> read.getFirst().entry().kind() == TrackerEntry.Kind.EMERGENCY_READ)) {
            send(own); // alone, because its review case may fail to open
        } else {
            queue.addAll(own);
            own.forEach(this::sendUntilDone);
        }
        if (!own.stream().allMatch(AccessLogWriter::isAccepted)) {
            throw new NotPermitted("access.consent-ended", Map.of());
        }
        if (recorded.size() > MAX_REMEMBERED) {
            recorded.clear();
        }
        fresh.forEach(read -> fingerprint(read).ifPresent(hash -> recorded.put(hash, now)));
    }

    private boolean isRepeat(List<PendingEntry> read, Instant now) {
        return fingerprint(read)
                .map(recorded::get)
                .filter(at -> now.isBefore(at.plus(REPEAT_INTERVAL)))
                .isPresent();
    }

    /** Returns empty for a read that must be recorded every time. */
    private static Optional<String> fingerprint(List<PendingEntry> read) {
        return read.stream()
                        .anyMatch(draft -> draft.entry().channel().equals("request")
                                        && draft.entry().disclosed()
                                || !draft.consents().isEmpty())
                ? Optional.empty()
                : Optional.of(Sha256.base64Url(EntryCodec.write(read.stream()
                        .map(draft -> draft.withEntry(draft.entry().withIdAndTime("", Instant.EPOCH), List.of()))
                        .toList())));
    }

    /** One caller at a time sends what has queued up, including the others' reads. */
    private void sendUntilDone(QueuedRead read) {
        while (awaitTurn(read)) {
            try {
                send(Stream.generate(queue::poll)
                        .limit(MAX_READS_PER_RECORD)
                        .takeWhile(Objects::nonNull)
                        .toList());
            } finally {
                endTurn();
            }
        }
    }

    /** Returns false as soon as the read is done, so that its caller does not also wait for the next batch. */
    private boolean awaitTurn(QueuedRead read) {
        lock.lock();
        try {
            while (sending && !read.accepted().isDone()) {
                sent.awaitUninterruptibly();
            }
            if (read.accepted().isDone()) {
                return false;
            }
            sending = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void endTurn() {
        lock.lock();
        try {
            sending = false;
            sent.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void send(List<QueuedRead> batch) {
        try {
            List<String> refused = ActorContext.runAsEngine(() -> context.module()
                    .shard()
                    .replica()
                    .services()
                    .service(AccessLogService.class)
                    .append(batch.stream()
                            .flatMap(read -> read.entries().stream())
                            .toList()));
            batch.forEach(read -> read.accepted()
                    .complete(
                            !refused.contains(read.entries().getFirst().entry().id())));
        } catch (RuntimeException | Error e) { // no caller may be left waiting
            batch.forEach(read -> read.accepted().completeExceptionally(e));
        }
    }

    /** The caller asked for no change, so an unknown outcome only means that the read can be repeated. */
    private static boolean isAccepted(QueuedRead read) {
        try {
            return read.accepted().join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case EngineException.UnknownOutcome unknown -> new EngineException.NotCurrent(unknown);
                case RuntimeException failure -> failure;
                default -> e;
            };
        }
    }
}
