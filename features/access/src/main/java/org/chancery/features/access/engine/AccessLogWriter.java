package org.chancery.features.access.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.spi.sql.RequestBatcher;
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
    private final RequestBatcher<List<PendingEntry>, Boolean> batcher =
            new RequestBatcher<>(MAX_READS_PER_RECORD, this::send);

    /** When each recent read was recorded, by the hash of its entries. */
    private final Map<String, Instant> recorded = new ConcurrentHashMap<>();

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
        List<List<PendingEntry>> own =
                fresh.stream().map(AccessLogWriter::identify).toList();
        if (append(own).contains(false)) {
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

    private List<Boolean> append(List<List<PendingEntry>> reads) {
        try {
            return reads.stream().anyMatch(read -> read.getFirst().entry().kind() == TrackerEntry.Kind.EMERGENCY_READ)
                    ? send(reads) // alone, because its review case may fail to open
                    : batcher.submitAll(reads);
        } catch (EngineException.UnknownOutcome unknown) { // the caller asked for no change, and can repeat the read
            throw new EngineException.NotCurrent(unknown);
        }
    }

    /** Returns false for each read whose consent has ended. */
    private List<Boolean> send(List<List<PendingEntry>> reads) {
        List<String> refused = ActorContext.runAsEngine(() -> context.module()
                .shard()
                .replica()
                .services()
                .service(AccessLogService.class)
                .append(reads.stream().flatMap(List::stream).toList()));
        return reads.stream()
                .map(read -> !refused.contains(read.getFirst().entry().id()))
                .toList();
    }
}
