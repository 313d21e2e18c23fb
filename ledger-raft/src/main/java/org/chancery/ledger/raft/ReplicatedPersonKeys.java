package org.chancery.ledger.raft;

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
import org.chancery.ledger.PersonKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link PersonKeys} backed by one voter. See {@link PersonKeyMachine} for how a key is erased. */
final class ReplicatedPersonKeys implements PersonKeys {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedPersonKeys.class);

    /** Capacity of the negative cache, which is cleared when full. */
    private static final int MOST_MISSING = 100_000;

    private static final Duration FORGETTING = Duration.ofSeconds(10);
    private static final Duration SHORTLY = Duration.ofMillis(500);
    private static final long LOOK_AGAIN_MILLIS = 20;

    private final PersonKeyWriting writing;
    private final Supplier<RunningVoter> voter;
    private final Duration timeout;
    private final Predicate<String> running;
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    ReplicatedPersonKeys(VoterSlot slot, Duration timeout, Predicate<String> running) {
        this.voter = slot::required;
        this.writing = new PersonKeyWriting(slot, timeout, running);
        this.timeout = timeout;
        this.running = running;
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        personIds.forEach(this::refuseErased);
        SortedMap<String, byte[]> fresh = new TreeMap<>();
        for (String personId : personIds) {
            if (table().find(personId).isEmpty()) {
                fresh.put(personId, new byte[0]);
            }
        }
        if (fresh.size() > MOST_AT_ONCE) {
            throw new IllegalArgumentException(fresh.size() + " keys are more than " + MOST_AT_ONCE + " at once");
        }
        if (!fresh.isEmpty()) {
            writing.commit(new PersonKeyChange.Create(fresh), fresh.firstKey());
        }
        // A concurrent call may have created or erased a key: return the committed state.
        personIds.forEach(this::refuseErased);
        Map<String, byte[]> keys = new HashMap<>();
        personIds.forEach(personId -> keys.put(personId, find(personId).orElseThrow()));
        return keys;
    }

    private void refuseErased(String personId) {
        if (table().erased(personId)) {
            throw new IllegalStateException("The key of subject " + personId + " was erased");
        }
    }

    @Override
    public Optional<byte[]> find(String personId) {
        PersonKeyTable known = table();
        Optional<byte[]> key = known.find(personId);
        return key.isPresent() || known.erased(personId) ? key : justMade(personId);
    }

    /** Catches up first: a follower may lack a key that the leader just created for a new case. */
    private Optional<byte[]> justMade(String personId) {
        try {
            return voter.get().personsNow(SHORTLY).find(personId);
        } catch (LedgerException.NoQuorum cannotTell) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<byte[]> lookUp(String personId) {
        PersonKeyTable known = table();
        Optional<byte[]> key = known.find(personId);
        if (key.isPresent() || known.erased(personId) || missing.contains(personId)) {
            return key;
        }
        key = voter.get().personsNow(SHORTLY).find(personId);
        if (key.isEmpty()) {
            if (missing.size() >= MOST_MISSING) {
                missing.clear();
            }
            missing.add(personId);
        }
        return key;
    }

    @Override
    public boolean erased(String personId) {
        return table().erased(personId);
    }

    @Override
    public Purge eraseAll(Collection<String> personIds) {
        long erasure = -1;
        String last = "";
        for (String personId : personIds) {
            // Also erase locally unknown keys, whose creation may be in flight.
            erasure = writing.commit(new PersonKeyChange.Erase(personId), personId);
            last = personId;
        }
        List<String> purged = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        if (erasure < 0) {
            return new Purge(purged, pending);
        }
        writing.commit(new PersonKeyChange.Roll(), last);
        long deadline = System.nanoTime() + FORGETTING.toNanos();
        for (RaftPeer peer : voter.get().voter().membership().peers()) {
            (forgotten(peer, erasure, deadline) ? purged : pending)
                    .add(peer.getId().toString());
        }
        return new Purge(purged, pending);
    }

    /** Waits until a member has purged everything up to this entry. An offline member does so later. */
    private boolean forgotten(RaftPeer peer, long erasure, long deadline) {
        ByteString question = ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(erasure).flip());
        while (running.test(peer.getId().toString())) {
            try {
                if (voter.get().voter().askPersons(peer.getId(), question).byteAt(0) == 1) {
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
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.Unavailable("Interrupted while members purge an erased key", e);
        }
    }

    private PersonKeyTable table() {
        return voter.get().personsCaughtUp(timeout);
    }
}
