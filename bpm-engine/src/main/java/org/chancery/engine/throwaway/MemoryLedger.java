package org.chancery.engine.throwaway;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Members;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.Witnesses;

/** An in-memory ledger without a Merkle tree, keys or quorum, so it provides no proofs. Not thread-safe. */
final class MemoryLedger implements Ledger {

    static final long TERM = 1;

    private static final int AT_A_TIME = 1_000;
    private static final long MOST_BYTES = 32L << 20;

    private final List<Leaf> leaves = new ArrayList<>();
    private final Map<UUID, Committed> byId = new HashMap<>();
    private long bytes;

    /** Removes all leaves from this index on. */
    void cutTo(int size) {
        while (leaves.size() > size) {
            Leaf last = leaves.removeLast();
            byId.remove(last.id());
            bytes -= last.publicPart().length + last.privatePart().length;
        }
    }

    /** Returns whether the ledger is larger than any scenario needs. */
    boolean isFull() {
        return bytes > MOST_BYTES;
    }

    @Override
    public Committed append(Entry entry, long term) {
        if (entry.publicPart().length > MAX_PUBLIC_BYTES) {
            throw new LedgerException.TooLarge("public", entry.publicPart().length, MAX_PUBLIC_BYTES);
        }
        if (entry.privatePart().length > MAX_PRIVATE_BYTES) {
            throw new LedgerException.TooLarge("private", entry.privatePart().length, MAX_PRIVATE_BYTES);
        }
        return byId.computeIfAbsent(entry.id(), id -> {
            if (term != TERM) {
                throw new LedgerException.StaleTerm(term, TERM);
            }
            leaves.add(new Leaf(leaves.size(), TERM, id, entry.publicPart(), entry.privatePart()));
            bytes += entry.publicPart().length + entry.privatePart().length;
            return new Committed(id, leaves.size() - 1L, TERM);
        });
    }

    @Override
    public Optional<Long> writableTerm() {
        return Optional.of(TERM);
    }

    @Override
    public Optional<Committed> find(UUID recordId) {
        return Optional.ofNullable(byId.get(recordId));
    }

    @Override
    public Head head() {
        return new Head(leaves.size(), new Hash(new byte[Hash.LENGTH]));
    }

    @Override
    public Leaf leaf(long index) {
        return leaves.get((int) index);
    }

    @Override
    public List<Leaf> leaves(long from, long to) {
        long end = Math.min(Math.min(to, from + AT_A_TIME), leaves.size());
        return from >= end ? List.of() : List.copyOf(leaves.subList((int) from, (int) end));
    }

    /** Listeners receive only other nodes' appends, and there are none. */
    @Override
    public long follow(Follower follower) {
        return leaves.size();
    }

    @Override
    public LedgerStatus status() {
        return new LedgerStatus("scenario", TERM, Optional.of("scenario"), true, true, true, head(), List.of());
    }

    @Override
    public Optional<Members> members() {
        return Optional.empty();
    }

    @Override
    public Witnesses witnesses() {
        return Witnesses.none();
    }

    @Override
    public GroupCipher cipher() {
        return new Clear();
    }

    @Override
    public List<Hash> inclusionProof(long index, long size) {
        throw noProof();
    }

    @Override
    public List<Hash> consistencyProof(long from, long to) {
        throw noProof();
    }

    @Override
    public Checkpoint checkpoint() {
        throw noProof();
    }

    @Override
    public Checkpoint published() {
        throw noProof();
    }

    @Override
    public Receipt receipt(long index) {
        throw noProof();
    }

    @Override
    public byte[] tile(int level, long index, int width) {
        throw noProof();
    }

    @Override
    public byte[] entries(long index, int width) {
        throw noProof();
    }

    private static UnsupportedOperationException noProof() {
        return new UnsupportedOperationException("the sandbox ledger does not provide proofs");
    }

    @Override
    public void close() {
        cutTo(0);
    }

    /** The data never leaves memory, so it is not encrypted. */
    private record Clear() implements GroupCipher {

        @Override
        public List<String> generations() {
            return List.of("0000000000000001");
        }

        @Override
        public List<Renewal> renewals() {
            return List.of();
        }

        @Override
        public byte[] seal(UUID recordId, byte[] plain) {
            return plain.clone();
        }

        @Override
        public boolean isNewest(byte[] sealed) {
            return true;
        }

        @Override
        public byte[] open(UUID recordId, byte[] sealed) {
            return sealed.clone();
        }
    }
}
