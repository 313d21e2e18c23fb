package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyChange;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link SubjectKeyStore} backed by one voter. See {@code SubjectKeyStateMachine} for how a key is erased. */
public final class ReplicatedSubjectKeyStore implements SubjectKeyStore {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedSubjectKeyStore.class);

    /** Capacity of the negative cache, which is cleared when full. */
    private static final int MAX_CACHED_MISSES = 100_000;

    private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMillis(500);
    private static final long POLL_INTERVAL_MILLIS = 20;

    private final SubjectKeyWriter writer;
    private final Supplier<RunningVoter> voter;
    private final Duration timeout;
    private final Predicate<String> running;
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    public ReplicatedSubjectKeyStore(VoterSlot slot, Duration timeout, Predicate<String> running) {
        this.voter = slot::requireRunning;
        this.writer = new SubjectKeyWriter(slot, timeout, running);
        this.timeout = timeout;
        this.running = running;
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> subjectIds) {
        subjectIds.forEach(this::requireNotErased);
        SortedMap<String, byte[]> toCreate = new TreeMap<>();
        for (String subjectId : subjectIds) {
            if (table().find(subjectId).isEmpty()) {
                toCreate.put(subjectId, new byte[0]);
            }
        }
        if (toCreate.size() > MAX_BATCH_SIZE) {
            throw new IllegalArgumentException(toCreate.size() + " keys are more than " + MAX_BATCH_SIZE + " at once");
        }
        if (!toCreate.isEmpty()) {
            writer.commit(new SubjectKeyChange.Create(toCreate), toCreate.firstKey());
        }
        // A concurrent call may have created or erased a key: return the committed state.
        subjectIds.forEach(this::requireNotErased);
        Map<String, byte[]> keys = new HashMap<>();
        subjectIds.forEach(subjectId -> keys.put(subjectId, find(subjectId).orElseThrow()));
        return keys;
    }

    private void requireNotErased(String subjectId) {
        if (table().isErased(subjectId)) {
            throw new IllegalStateException("The key of subject " + subjectId + " was erased");
        }
    }

    @Override
    public Optional<byte[]> find(String subjectId) {
        SubjectKeyTable local = table();
        Optional<byte[]> key = local.find(subjectId);
        return key.isPresent() || local.isErased(subjectId) ? key : findAfterCatchUp(subjectId);
    }

    /** Catches up first: a follower may lack a key that the leader just created for a new case. */
    private Optional<byte[]> findAfterCatchUp(String subjectId) {
        try {
            return voter.get().latestSubjectKeys(CATCH_UP_TIMEOUT).find(subjectId);
        } catch (LedgerException.NoQuorum noQuorum) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<byte[]> findCached(String subjectId) {
        SubjectKeyTable local = table();
        Optional<byte[]> key = local.find(subjectId);
        if (key.isPresent() || local.isErased(subjectId) || missing.contains(subjectId)) {
            return key;
        }
        key = voter.get().latestSubjectKeys(CATCH_UP_TIMEOUT).find(subjectId);
        if (key.isEmpty()) {
            if (missing.size() >= MAX_CACHED_MISSES) {
                missing.clear();
            }
            missing.add(subjectId);
        }
        return key;
    }

    @Override
    public boolean isErased(String subjectId) {
        return table().isErased(subjectId);
    }

    @Override
    public PurgeResult eraseAll(Collection<String> subjectIds) {
        long erasure = -1;
        String last = "";
        for (String subjectId : subjectIds) {
            // Also erase locally unknown keys, whose creation may be in flight.
            erasure = writer.commit(new SubjectKeyChange.Erase(subjectId), subjectId);
            last = subjectId;
        }
        List<String> purged = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        if (erasure < 0) {
            return new PurgeResult(purged, pending);
        }
        writer.commit(new SubjectKeyChange.RollSegment(), last);
        long deadline = System.nanoTime() + PURGE_TIMEOUT.toNanos();
        for (RaftPeer peer : voter.get().voter().membership().peers()) {
            (awaitPurged(peer, erasure, deadline) ? purged : pending)
                    .add(peer.getId().toString());
        }
        return new PurgeResult(purged, pending);
    }

    /** Waits until a member has purged everything up to this entry. An offline member does so later. */
    private boolean awaitPurged(RaftPeer peer, long erasure, long deadline) {
        ByteString request = ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(erasure).flip());
        while (running.test(peer.getId().toString())) {
            try {
                if (voter.get().voter().querySubjectKeys(peer.getId(), request).byteAt(0) == 1) {
                    return true;
                }
            } catch (IOException e) {
                LOG.warn("Could not query the purge status of voter {}: {}", peer.getId(), e.toString());
                return false;
            }
            if (System.nanoTime() > deadline) {
                LOG.warn("Voter {} has not purged an erased key yet; it will keep trying", peer.getId());
                return false;
            }
            pause();
        }
        return false;
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.Unavailable("Interrupted while members purge an erased key", e);
        }
    }

    private SubjectKeyTable table() {
        return voter.get().subjectKeys(timeout);
    }
}
