package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Violation;
import org.chancery.ledger.raft.consensus.LeaderQuorumCheck;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyChange;

/**
 * Commits subject key changes through the key group's leader, which often differs from a shard's leader. Requests may
 * be duplicated or delayed, so they carry only subject ids and the leader generates new keys for each proposal. The
 * bytes of an erased key thus never re-enter the Raft log.
 */
final class SubjectKeyWriter {

    private static final String TOPIC = "person-keys";
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long APPLY_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Time to wait for the leader before retrying on the then current one. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    /** Returned instead of an index if nothing was proposed. */
    private static final long REJECTED = -1;

    private final SecureRandom random = new SecureRandom();
    private final VoterSlot slot;
    private final Duration timeout;
    private final Predicate<String> running;

    SubjectKeyWriter(VoterSlot slot, Duration timeout, Predicate<String> running) {
        this.slot = slot;
        this.timeout = timeout;
        this.running = running;
        slot.rpc().registerHandler(TOPIC, this::handle);
    }

    /**
     * Commits the change and waits until the local table has it.
     *
     * @param change a creation must carry empty keys
     * @return its Raft index
     */
    long commit(SubjectKeyChange change, String subjectId) {
        UUID requestId = UUID.nameUUIDFromBytes(subjectId.getBytes(StandardCharsets.UTF_8));
        if (slot.requireRunning().peerHeads().isEmpty()) {
            return commitLocally(change, requestId);
        }
        requireAllowed(change);
        long deadline = System.nanoTime() + timeout.toNanos();
        LedgerException failure = new LedgerException.NoQuorum("the subject key group has no leader with a majority");
        do {
            RaftPeerId leader =
                    slot.requireRunning().voter().subjectKeyGroup().getInfo().getLeaderId();
            if (RaftPeerId.valueOf(slot.id()).equals(leader)) {
                return commitLocally(change, requestId);
            }
            try {
                long index = leader == null ? REJECTED : forward(leader, change);
                if (index != REJECTED) {
                    return awaitApplied(index, requestId);
                }
            } catch (LedgerException.Unavailable noResponse) {
                failure = new LedgerException.UnknownOutcome(requestId, noResponse);
            }
        } while (pause(RETRY_DELAY_NANOS, deadline));
        throw failure;
    }

    private void requireAllowed(SubjectKeyChange change) {
        if (change instanceof SubjectKeyChange.Erase(String subject)
                && !new LedgerErasurePolicy(slot, slot.requireRunning().consortium()).allows(subject)) {
            throw new LedgerException.Invalid(new Violation(
                    Violation.Rule.AUTHORITY, "not every organisation that needs the key has confirmed its erasure"));
        }
    }

    private long forward(RaftPeerId leader, SubjectKeyChange change) {
        byte[] request = change.encode().toByteArray();
        return ByteBuffer.wrap(slot.rpc().request(leader.toString(), TOPIC, request, REQUEST_TIMEOUT))
                .getLong();
    }

    private long awaitApplied(long index, UUID requestId) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (slot.requireRunning().subjectKeysAppliedIndex() < index) {
            if (!pause(APPLY_POLL_NANOS, deadline)) {
                throw new LedgerException.UnknownOutcome(requestId, new TimeoutException(slot.id() + " is behind"));
            }
        }
        return index;
    }

    /** @return whether to keep waiting */
    private static boolean pause(long nanos, long deadline) {
        LockSupport.parkNanos(nanos);
        return System.nanoTime() < deadline && !Thread.currentThread().isInterrupted();
    }

    private byte[] handle(byte[] request) {
        ByteBuffer index = ByteBuffer.allocate(Long.BYTES);
        try {
            index.putLong(commitLocally(SubjectKeyChange.decode(ByteString.copyFrom(request)), UUID.randomUUID()));
        } catch (LedgerException.NoQuorum noQuorum) {
            index.putLong(REJECTED);
        }
        return index.array();
    }

    private long commitLocally(SubjectKeyChange change, UUID requestId) {
        requireAllowed(change);
        RaftVoter member = slot.requireRunning().voter();
        new LeaderQuorumCheck(member.subjectKeyGroup(), running).awaitWritable();
        try {
            RaftClientReply reply = member.submit(
                            member.membership().subjectKeyGroup(),
                            withKeys(change).encode(),
                            RaftClientRequest.writeRequestType())
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw new LedgerException.UnknownOutcome(requestId, reply.getException());
            }
            return reply.getLogIndex();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.UnknownOutcome(requestId, e);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new LedgerException.UnknownOutcome(requestId, e);
        }
    }

    private SubjectKeyChange withKeys(SubjectKeyChange change) {
        if (!(change instanceof SubjectKeyChange.Create create)) {
            return change;
        }
        SortedMap<String, byte[]> keys = new TreeMap<>();
        for (String subject : create.keys().keySet()) {
            byte[] key = new byte[SubjectKeyChange.KEY_BYTES];
            random.nextBytes(key);
            keys.put(subject, key);
        }
        return new SubjectKeyChange.Create(keys);
    }
}
