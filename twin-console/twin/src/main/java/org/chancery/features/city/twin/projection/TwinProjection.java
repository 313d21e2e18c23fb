package org.chancery.features.city.twin.projection;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.history.TwinHistoryStore;
import org.chancery.features.city.twin.history.TwinHistoryStore.Segment;
import org.chancery.features.city.twin.journal.EventBatch;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The city state and history after the first {@link #size} journal entries. One thread writes; any may read. */
final class TwinProjection {

    private static final Logger LOG = LoggerFactory.getLogger(TwinProjection.class);

    /** The fixed cost of replaying an entry, expressed in events. */
    private static final int ENTRY_COST = 50;

    /** Large events count as one event per this many bytes. */
    private static final int EVENT_BYTES = 16;

    final InMemoryCityState city = new InMemoryCityState();
    final TwinHistoryStore history;
    final PastStateLoader pastStates;

    private final PersonalDeviceIndex personal = new PersonalDeviceIndex();
    private final int segmentEvents;
    private volatile long size;
    private UUID lastEntryId;
    private Instant recordedAt = Instant.EPOCH;
    private long segmentCost;
    private boolean dayChanged;

    /** The latest entity snapshot, if it is still current. */
    private Optional<Long> entitySnapshot = Optional.empty();

    /** The error that made the history unusable. */
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

    private TwinProjection(TwinHistoryStore history, int segmentEvents) {
        this.history = history;
        this.pastStates = new PastStateLoader(history, personal);
        this.segmentEvents = segmentEvents;
    }

    /** Resumes from the last segment in this directory, or starts empty if the file is corrupt. */
    static TwinProjection open(Path directory, int segmentEvents) {
        try {
            return load(new TwinHistoryStore(directory), segmentEvents);
        } catch (TwinHistoryStore.CorruptedException e) {
            return rebuild(directory, segmentEvents, e);
        }
    }

    static TwinProjection rebuild(Path directory, int segmentEvents, TwinHistoryStore.CorruptedException cause) {
        LOG.warn(
                "Rebuilding the city's history in {} from the ledger; nothing is lost. {}",
                directory,
                cause.getMessage());
        TwinHistoryStore.delete(directory);
        return new TwinProjection(new TwinHistoryStore(directory), segmentEvents);
    }

    private static TwinProjection load(TwinHistoryStore history, int segmentEvents) {
        TwinProjection projection = new TwinProjection(history, segmentEvents);
        try {
            history.findSegment(Long.MAX_VALUE).ifPresent(projection::restore);
            return projection;
        } catch (RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private void restore(Segment segment) {
        personal.addAll(history.personalEntities());
        history.loadSnapshot(segment.entitySnapshot()).forEach(city::apply);
        history.loadSnapshot(segment.valueSnapshot()).forEach(city::apply);
        entitySnapshot = Optional.of(segment.entitySnapshot());
        lastEntryId = segment.lastEntryId();
        recordedAt = segment.recordedAt();
        size = segment.size();
    }

    long size() {
        return size;
    }

    boolean isPersonal(String id) {
        return personal.contains(id);
    }

    /** Blocks further reads and writes, because SQLite may have rolled back the open segment. */
    void fail(RuntimeException cause) {
        failure.compareAndSet(null, cause);
    }

    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns whether this projection was built from the ledger, which must have at least as many entries. */
    boolean isBuiltFrom(Ledger ledger) {
        return size == 0 || ledger.leaf(size - 1).id().equals(lastEntryId);
    }

    /**
     * Applies the next entry.
     *
     * @return its events as applied, with personal flags enforced
     */
    List<TwinEvent> apply(Leaf leaf, Ledger ledger) {
        List<TwinEvent> events = new ArrayList<>();
        readBatch(leaf, ledger).ifPresent(batch -> {
            dayChanged |= recordedAt.isAfter(Instant.EPOCH)
                    && batch.at().truncatedTo(ChronoUnit.DAYS).isAfter(recordedAt);
            recordedAt = batch.at().isAfter(recordedAt) ? batch.at() : recordedAt; // a new leader's clock may be behind
            batch.events().forEach(event -> events.add(personal.enforceFlag(event, leaf.index())));
            history.add(leaf.index(), recordedAt, events);
            events.forEach(city::apply);
        });
        if (events.stream()
                .anyMatch(event ->
                        event instanceof TwinEvent.EntityUpserted || event instanceof TwinEvent.EntityRemoved)) {
            entitySnapshot = Optional.empty();
        }
        segmentCost += ENTRY_COST + Math.max(events.size(), leaf.privatePart().length / EVENT_BYTES);
        lastEntryId = leaf.id();
        size = leaf.index() + 1;
        return List.copyOf(events);
    }

    private static Optional<EventBatch> readBatch(Leaf leaf, Ledger ledger) {
        if (!EventBatch.isBatch(leaf)) {
            return Optional.empty();
        }
        Optional<EventBatch> batch =
                EventBatch.decrypt(leaf, ledger.cipher()).filter(decrypted -> decrypted.matches(leaf));
        if (batch.isEmpty()) {
            LOG.error(
                    "FALSE BATCH: entry {} of the city's journal, in term {}, contains events that do not match its public part."
                            + " All nodes ignore them. Find out which node led that term.",
                    leaf.index(),
                    leaf.term());
        }
        return batch;
    }

    /** The first entry of each day also ends a segment, so that the history of a quiet city expires too. */
    boolean isSegmentFull() {
        return segmentCost >= segmentEvents || dayChanged;
    }

    void commitSegment() {
        if (segmentCost > 0 && failure().isEmpty()) {
            entitySnapshot = entitySnapshot.or(() -> Optional.of(history.saveSnapshot(city.entitySnapshot())));
            long valueSnapshot = history.saveSnapshot(city.valueSnapshot());
            history.commitSegment(
                    new Segment(size, lastEntryId, recordedAt, entitySnapshot.orElseThrow(), valueSnapshot));
            segmentCost = 0;
            dayChanged = false;
        }
    }

    /** Deletes old history. Call it between segments. A wrong clock here or on the leader alone deletes nothing early. */
    void expire(Instant now, Duration retention) {
        if (failure().isEmpty()) {
            synchronized (pastStates) { // a past state in progress needs its snapshots
                history.deleteUntil((now.isBefore(recordedAt) ? now : recordedAt).minus(retention));
            }
        }
    }
}
