package org.chancery.engine.conformance;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.LedgerException;

/**
 * Holds the cases of a log. Without a state store, all stay in memory. With one, only recently active cases do, and the
 * others are stored as a {@link StoredCaseSummary}. When an evicted case gets a new entry it is replayed from the start
 * and must produce the stored result, so persisted state is verified whenever it is used.
 */
final class TrackedCaseCache {

    private static final String PREFIX = "case ";

    /** A case that is open in the UI is queried repeatedly. */
    private static final int QUERY_CACHE_SIZE = 8;

    private final Function<String, CaseReplayTracker> trackerFactory;
    private final Map<String, Entry> resident;
    /** Cases replayed for a query, as of that query. */
    private final Map<String, Entry> queryCache = new LruCache<>(QUERY_CACHE_SIZE);

    private final Optional<CheckerStateStore> store;
    private final int capacity;
    private final LongFunction<DisclosedValues> earlierValues;

    /** A case in memory. */
    private static final class Entry {
        final CaseReplayTracker tracker;
        /** {@link #chain} over the entries so far. */
        byte[] digest = new byte[0];

        boolean persisted;

        Entry(CaseReplayTracker tracker) {
            this.tracker = tracker;
        }
    }

    /**
     * @param trackerFactory creates the tracker for a case
     * @param capacity the number of cases held in memory if there is a store
     * @param earlierValues returns again what was disclosed with a leaf
     */
    TrackedCaseCache(
            Function<String, CaseReplayTracker> trackerFactory,
            Optional<CheckerStateStore> store,
            int capacity,
            LongFunction<DisclosedValues> earlierValues) {
        this.earlierValues = earlierValues;
        this.trackerFactory = trackerFactory;
        this.store = store;
        this.capacity = capacity;
        this.resident = new LinkedHashMap<>(16, 0.75f, store.isPresent());
    }

    /**
     * Returns the up-to-date tracker for a case, or a new one if the case is unknown.
     *
     * @throws LedgerException if the required data is currently unavailable
     * @throws CheckerStateStore.StateMismatchException if the replay does not match the stored summary
     */
    CaseReplayTracker open(String name) {
        Entry known = resident.get(name);
        if (known != null) {
            return known.tracker;
        }
        Optional<Entry> replayed = loadSummary(name).map(summary -> replay(name, summary));
        replayed.ifPresent(cached -> resident.put(name, cached));
        return replayed.map(cached -> cached.tracker).orElseGet(() -> trackerFactory.apply(name));
    }

    private Optional<StoredCaseSummary> loadSummary(String name) {
        return store.flatMap(known -> known.get(PREFIX + name)).map(encoded -> StoredCaseSummary.decode(name, encoded));
    }

    private Entry replay(String name, StoredCaseSummary summary) {
        Entry replayed = new Entry(trackerFactory.apply(name));
        for (long leaf : summary.leaves()) {
            byte[] entry = store.orElseThrow().entry(leaf);
            replayed.digest = chain(replayed.digest, leaf, entry);
            replayed.tracker.applyEntry(ParsedEntry.parse(leaf, entry).disclose(earlierValues.apply(leaf)));
        }
        if (!replayed.tracker.toSummary(replayed.digest).matches(summary)) {
            throw new CheckerStateStore.StateMismatchException("replayed from entry " + summary.leaves()[0] + " to "
                    + summary.lastLeaf() + ", a case does not match its stored summary");
        }
        replayed.persisted = true;
        return replayed;
    }

    /** Starts processing an entry that affects these cases. */
    void beginEntry(Collection<CaseReplayTracker> cases, long leaf, byte[] entry) {
        for (CaseReplayTracker tracker : cases) {
            Entry cached = resident.computeIfAbsent(tracker.name(), name -> new Entry(tracker));
            tracker.beginEntry(leaf);
            cached.persisted = false;
            if (store.isPresent()) {
                cached.digest = chain(cached.digest, leaf, entry);
            }
        }
    }

    /** Finishes an entry and evicts the least recently used cases. */
    void endEntry(long leaf) {
        Iterator<Entry> all = resident.values().iterator();
        while (store.isPresent() && resident.size() > capacity) {
            Entry eldest = all.next();
            if (eldest.tracker.lastLeaf() == leaf || !tryPersist(eldest)) {
                return;
            }
            all.remove();
        }
    }

    /** Returns false if the case cannot be persisted now, so that it stays in memory. */
    private boolean tryPersist(Entry cached) {
        try {
            persist(cached);
            return true;
        } catch (LedgerException.Unavailable e) {
            return false;
        }
    }

    private void persist(Entry cached) {
        if (!cached.persisted) {
            store.orElseThrow()
                    .put(
                            PREFIX + cached.tracker.name(),
                            cached.tracker.toSummary(cached.digest).encode());
            cached.persisted = true;
        }
    }

    /** Persists all cases and evicts those that have ended. */
    void persistAll() {
        resident.values().forEach(this::persist);
        resident.values().removeIf(cached -> cached.tracker.hasEnded());
    }

    /** Extends a hash chain over entries, so that an entry cannot later be served with different content. */
    static byte[] chain(byte[] before, long leaf, byte[] entry) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(before);
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(leaf).array());
            return digest.digest(entry);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /**
     * Returns a case's result so far without changing its state; empty if the case is unknown.
     *
     * @param omissions finds what should have happened in the case but has not
     */
    Optional<CaseConformance> result(String name, Function<CaseReplayTracker, List<CheckerFinding>> omissions) {
        if (resident.containsKey(name)) {
            return Optional.of(result(resident.get(name).tracker, omissions));
        }
        return loadSummary(name)
                .map(summary -> summary.ended().isPresent()
                        ? summary.toResult(name, summary.findings())
                        : result(replayForQuery(name, summary).tracker, omissions));
    }

    private Entry replayForQuery(String name, StoredCaseSummary summary) {
        Entry known = queryCache.get(name);
        if (known == null || !Arrays.equals(known.digest, summary.digest())) {
            known = replay(name, summary);
            queryCache.put(name, known);
        }
        return known;
    }

    /** @throws IllegalStateException if there is a store, because not all cases are in memory */
    List<CaseConformance> allResults(Function<CaseReplayTracker, List<CheckerFinding>> omissions) {
        if (store.isPresent()) {
            throw new IllegalStateException("not all cases are in memory");
        }
        return resident.values().stream()
                .map(cached -> result(cached.tracker, omissions))
                .toList();
    }

    private static CaseConformance result(
            CaseReplayTracker tracker, Function<CaseReplayTracker, List<CheckerFinding>> omissions) {
        StoredCaseSummary summary = tracker.toSummary(new byte[0]);
        List<CheckerFinding> findings = new ArrayList<>(summary.findings());
        findings.addAll(omissions.apply(tracker));
        return summary.toResult(tracker.name(), findings);
    }
}
