package org.chancery.ledger.raft;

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

/**
 * Commits subject key changes through the key group's leader, which often differs from a shard's leader. Requests may
 * be duplicated or delayed, so they carry only subject ids and the leader generates new keys for each proposal. The
 * bytes of an erased key thus never re-enter the Raft log.
 */
final class PersonKeyWriting {

    private static final String TOPIC = "person-keys";
    private static final int KEY_BYTES = 32;
    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long APPLIED_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Time to wait for the leader before retrying on the then current one. */
    private static final Duration ANSWER = Duration.ofSeconds(3);

    /** Returned instead of an index if nothing was proposed. */
    private static final long REFUSED = -1;

    private final SecureRandom random = new SecureRandom();
    private final VoterSlot slot;
    private final Duration timeout;
    private final Predicate<String> running;

    PersonKeyWriting(VoterSlot slot, Duration timeout, Predicate<String> running) {
        this.slot = slot;
        this.timeout = timeout;
        this.running = running;
        slot.questions().answer(TOPIC, this::answer);
    }

    /**
     * Commits the change and waits until the local table has it.
     *
     * @param change a creation must carry empty keys
     * @return its Raft index
     */
    long commit(PersonKeyChange change, String personId) {
        UUID named = UUID.nameUUIDFromBytes(personId.getBytes(StandardCharsets.UTF_8));
        if (slot.required().others().isEmpty()) {
            return here(change, named);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        LedgerException failure = new LedgerException.NoQuorum("the subject key group has no leader with a majority");
        do {
            RaftPeerId leader = slot.required().voter().persons().getInfo().getLeaderId();
            if (RaftPeerId.valueOf(slot.id()).equals(leader)) {
                return here(change, named);
            }
            try {
                long index = leader == null ? REFUSED : ask(leader, change);
                if (index != REFUSED) {
                    return applied(index, named);
                }
            } catch (LedgerException.Unavailable silent) {
                failure = new LedgerException.UnknownOutcome(named, silent);
            }
        } while (pause(LOOK_AGAIN_NANOS, deadline));
        throw failure;
    }

    private long ask(RaftPeerId leader, PersonKeyChange change) {
        byte[] question = change.encode().toByteArray();
        return ByteBuffer.wrap(slot.questions().ask(leader.toString(), TOPIC, question, ANSWER))
                .getLong();
    }

    private long applied(long index, UUID named) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (slot.required().personsApplied() < index) {
            if (!pause(APPLIED_NANOS, deadline)) {
                throw new LedgerException.UnknownOutcome(named, new TimeoutException(slot.id() + " is behind"));
            }
        }
        return index;
    }

    /** @return whether to keep waiting */
    private static boolean pause(long nanos, long deadline) {
        LockSupport.parkNanos(nanos);
        return System.nanoTime() < deadline && !Thread.currentThread().isInterrupted();
    }

    private byte[] answer(byte[] question) {
        ByteBuffer index = ByteBuffer.allocate(Long.BYTES);
        try {
            index.putLong(here(PersonKeyChange.decode(ByteString.copyFrom(question)), UUID.randomUUID()));
        } catch (LedgerException.NoQuorum refused) {
            index.putLong(REFUSED);
        }
        return index.array();
    }

    private long here(PersonKeyChange change, UUID named) {
        Voter member = slot.required().voter();
        new Leadership(member.persons(), running).awaitWritable();
        try {
            RaftClientReply reply = member.submit(
                            member.membership().personsGroup(),
                            withKeys(change).encode(),
                            RaftClientRequest.writeRequestType())
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw new LedgerException.UnknownOutcome(named, reply.getException());
            }
            return reply.getLogIndex();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.UnknownOutcome(named, e);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new LedgerException.UnknownOutcome(named, e);
        }
    }

    private PersonKeyChange withKeys(PersonKeyChange change) {
        if (!(change instanceof PersonKeyChange.Create wanted)) {
            return change;
        }
        SortedMap<String, byte[]> keys = new TreeMap<>();
        for (String person : wanted.keys().keySet()) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            keys.put(person, key);
        }
        return new PersonKeyChange.Create(keys);
    }
}
