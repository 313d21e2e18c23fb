package org.chancery.engine.sandbox;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessService;

/** An in-memory ledger without a Merkle tree, keys or quorum, so it provides no proofs. Not thread-safe. */
final class SandboxLedger implements Ledger {

    static final long TERM = 1;

    private static final int MAX_PAGE_SIZE = 1_000;
    private static final long MAX_BYTES = 32L << 20;

    private final List<Leaf> leaves = new ArrayList<>();
    private final Map<UUID, AppendResult> byId = new HashMap<>();
    private final SandboxSideLedgers sideLedgers = new SandboxSideLedgers();
    private long bytes;

    /** Removes all leaves from this index on, and all side ledgers. */
    void truncate(int size) {
        sideLedgers.clear();
        while (leaves.size() > size) {
            Leaf last = leaves.removeLast();
            byId.remove(last.id());
            bytes -= last.publicPart().length + last.privatePart().length;
        }
    }

    /** Returns whether the ledger is larger than any scenario needs. */
    boolean isFull() {
        return bytes > MAX_BYTES;
    }

    @Override
    public AppendResult append(LedgerEntry entry, long term) {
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
            return new AppendResult(id, leaves.size() - 1L, TERM);
        });
    }

    @Override
    public Optional<Long> writableTerm() {
        return Optional.of(TERM);
    }

    @Override
    public Optional<AppendResult> find(UUID recordId) {
        return Optional.ofNullable(byId.get(recordId));
    }

    @Override
    public TreeHead head() {
        return new TreeHead(leaves.size(), new Hash(new byte[Hash.LENGTH]));
    }

    @Override
    public Leaf leaf(long index) {
        return leaves.get((int) index);
    }

    @Override
    public List<Leaf> leaves(long from, long to) {
        long end = Math.min(Math.min(to, from + MAX_PAGE_SIZE), leaves.size());
        return from >= end ? List.of() : List.copyOf(leaves.subList((int) from, (int) end));
    }

    /** Listeners receive only other nodes' appends, and there are none. */
    @Override
    public long subscribe(CommitListener listener) {
        return leaves.size();
    }

    @Override
    public LedgerStatus status() {
        return new LedgerStatus("scenario", TERM, Optional.of("scenario"), true, true, true, head(), List.of());
    }

    @Override
    public Optional<ClusterMessaging> messaging() {
        return Optional.empty();
    }

    @Override
    public WitnessService witnesses() {
        return WitnessService.none();
    }

    @Override
    public SideLedgerService sideLedgers() {
        return sideLedgers;
    }

    @Override
    public GroupCipher cipher() {
        return new NoOpCipher();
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
    public Checkpoint publishedCheckpoint() {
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
        truncate(0);
    }

    /** The data never leaves memory, so it is not encrypted. */
    private record NoOpCipher() implements GroupCipher {

        @Override
        public List<String> generations() {
            return List.of("0000000000000001");
        }

        @Override
        public List<Rotation> rotations() {
            return List.of();
        }

        @Override
        public byte[] encrypt(UUID recordId, byte[] plain) {
            return plain.clone();
        }

        @Override
        public boolean usesLatestKey(byte[] ciphertext) {
            return true;
        }

        @Override
        public byte[] decrypt(UUID recordId, byte[] ciphertext) {
            return ciphertext.clone();
        }
    }
}
