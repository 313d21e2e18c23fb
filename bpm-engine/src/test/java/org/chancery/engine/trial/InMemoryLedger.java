package org.chancery.engine.trial;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Committed;
import org.chancery.ledger.DiskSpace;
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
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.Witnesses;
import org.chancery.ledger.log.TreeProofs;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * A single-member ledger in memory whose failures can be switched on. It passes the same contract test as the Raft ledger
 * but serves no tiles. All instances share one data key, so leaves can be copied between them.
 */
public final class InMemoryLedger implements Ledger {

    /** The fault to inject into the next appends. */
    public enum Fault {
        NONE,
        /** The append is rejected without any effect. */
        NO_QUORUM,
        /** The caller gets an unknown outcome, and the entry is not appended. */
        LOST_ANSWER_AND_ENTRY,
        /** The caller gets an unknown outcome, but the entry is appended. */
        LOST_ANSWER
    }

    private final KeyPair pair = pair();
    private final List<Leaf> leaves = new ArrayList<>();
    private final MerkleFrontier tree = new MerkleFrontier();
    private final TreeProofs proofs = new TreeProofs(this::tileHash);
    private Head head = tree.head();
    private final Map<UUID, Committed> byId = new HashMap<>();
    private final List<Follower> followers = new ArrayList<>();
    private final AtomicInteger faultsLeft = new AtomicInteger();
    private final AtomicLong termsAsked = new AtomicLong();
    private volatile Fault fault = Fault.NONE;
    private volatile boolean quorum = true;
    private volatile boolean personKeys = true;
    private volatile long term = 1;
    private volatile boolean newest = true;
    private volatile List<String> generations = List.of("0000000000000001");
    private volatile List<GroupCipher.Renewal> renewals = List.of();
    private volatile DiskSpace disk = DiskSpace.unlimited();
    private volatile Witnesses witnesses = Witnesses.none();
    private volatile Optional<Members> members = Optional.empty();
    private volatile SideLedgers sides = SideLedgers.none();
    private volatile Consumer<Entry> beforeCommit = entry -> {};
    private volatile Consumer<Leaf> afterCommit = leaf -> {};

    /** Simulates membership of a cluster. */
    public void members(Members others) {
        members = Optional.of(others);
    }

    /** Sets the side ledgers. */
    public void sides(SideLedgers others) {
        sides = others;
    }

    @Override
    public SideLedgers sides() {
        return sides;
    }

    /** Switches a fault on for the next {@code times} appends. */
    public void fail(Fault next, int times) {
        faultsLeft.set(times);
        fault = next;
    }

    public void quorum(boolean present) {
        quorum = present;
    }

    /** Sets the group key generations, to simulate key rotation. */
    public void generations(String... names) {
        generations = List.of(names);
    }

    /** Reports all ciphertexts as encrypted under an older group key. */
    public void outdateSeals() {
        newest = false;
    }

    /** Sets the key rotations and their reasons. */
    public void renewals(GroupCipher.Renewal... all) {
        renewals = List.of(all);
    }

    /** Sets whether the status reports a quorum for subject keys. */
    public void personKeys(boolean present) {
        personKeys = present;
    }

    /** Sets the reported free disk space. */
    public void disk(DiskSpace now) {
        disk = now;
    }

    @Override
    public DiskSpace disk() {
        return disk;
    }

    /** Sets the witnesses. */
    public void witnesses(Witnesses now) {
        witnesses = now;
    }

    /** Simulates an election: entries decided in an earlier term are rejected from now on. */
    public void nextTerm() {
        term++;
    }

    /** Sets a hook that runs on the appending thread between proposal and commit. */
    public void beforeCommit(Consumer<Entry> hook) {
        beforeCommit = hook;
    }

    /** Sets a hook that runs after the commit, before the append returns. */
    public void afterCommit(Consumer<Leaf> hook) {
        afterCommit = hook;
    }

    @Override
    public Optional<Members> members() {
        return members;
    }

    @Override
    public Committed append(Entry entry, long decidedIn) {
        if (entry.publicPart().length > MAX_PUBLIC_BYTES) {
            throw new LedgerException.TooLarge("public", entry.publicPart().length, MAX_PUBLIC_BYTES);
        }
        if (entry.privatePart().length > MAX_PRIVATE_BYTES) {
            throw new LedgerException.TooLarge("private", entry.privatePart().length, MAX_PRIVATE_BYTES);
        }
        if (!quorum) {
            throw new LedgerException.NoQuorum("switched off");
        }
        beforeCommit.accept(entry);
        Fault now = fault != Fault.NONE && faultsLeft.getAndDecrement() > 0 ? fault : Fault.NONE;
        if (now == Fault.NO_QUORUM) {
            throw new LedgerException.NoQuorum("switched off");
        }
        if (now == Fault.LOST_ANSWER_AND_ENTRY) {
            throw new LedgerException.UnknownOutcome(entry.id(), null);
        }
        Leaf leaf;
        synchronized (this) {
            if (byId.containsKey(entry.id())) {
                return byId.get(entry.id());
            }
            if (decidedIn != term) {
                throw new LedgerException.StaleTerm(decidedIn, term);
            }
            leaf = new Leaf(leaves.size(), term, entry.id(), entry.publicPart(), entry.privatePart());
            add(leaf);
            if (now == Fault.LOST_ANSWER) {
                followers.forEach(follower -> follower.committed(leaf));
            }
        }
        if (now == Fault.LOST_ANSWER) {
            throw new LedgerException.UnknownOutcome(entry.id(), null);
        }
        afterCommit.accept(leaf);
        return new Committed(leaf.id(), leaf.index(), leaf.term());
    }

    /** Adds a leaf as if it were replicated from the leader. */
    public synchronized void copy(Leaf leaf) {
        add(leaf);
        followers.forEach(follower -> follower.committed(leaf));
    }

    /** Updates the root with O(log n) hashes, so that {@link #head} computes nothing. */
    private void add(Leaf leaf) {
        leaves.add(leaf);
        byId.put(leaf.id(), new Committed(leaf.id(), leaf.index(), leaf.term()));
        tree.add(leaf.publicPart());
        head = tree.head();
    }

    /** Returns how often the writable term was queried, which the recovery coordinator does on each poll. */
    public long termsAsked() {
        return termsAsked.get();
    }

    @Override
    public Optional<Long> writableTerm() {
        termsAsked.incrementAndGet();
        return quorum ? Optional.of(term) : Optional.empty();
    }

    @Override
    public synchronized Optional<Committed> find(UUID recordId) {
        return Optional.ofNullable(byId.get(recordId));
    }

    @Override
    public synchronized Head head() {
        return head;
    }

    @Override
    public byte[] tile(int level, long index, int width) {
        throw new UnsupportedOperationException("no tiles here");
    }

    @Override
    public byte[] entries(long index, int width) {
        throw new UnsupportedOperationException("no tiles here");
    }

    @Override
    public synchronized Leaf leaf(long index) {
        return leaves.get((int) index);
    }

    @Override
    public synchronized List<Leaf> leaves(long from, long to) {
        long end = Math.min(Math.min(to, from + 1000), leaves.size());
        return from >= end ? List.of() : List.copyOf(leaves.subList((int) from, (int) end));
    }

    @Override
    public GroupCipher cipher() {
        return new GroupCipher() {
            @Override
            public List<String> generations() {
                return generations;
            }

            @Override
            public List<Renewal> renewals() {
                return renewals;
            }

            @Override
            public byte[] seal(UUID recordId, byte[] plain) {
                return TestEncryption.seal(recordId, plain);
            }

            @Override
            public boolean isNewest(byte[] sealed) {
                return newest;
            }

            @Override
            public byte[] open(UUID recordId, byte[] sealed) {
                return TestEncryption.open(recordId, sealed);
            }
        };
    }

    @Override
    public synchronized long follow(Follower follower) {
        followers.add(follower);
        return leaves.size();
    }

    @Override
    public LedgerStatus status() {
        return new LedgerStatus("test", term, Optional.of("test"), quorum, personKeys, true, head(), List.of());
    }

    @Override
    public synchronized List<Hash> inclusionProof(long index, long size) {
        return proofs.inclusion(index, size);
    }

    @Override
    public synchronized List<Hash> consistencyProof(long from, long to) {
        return proofs.consistency(from, to);
    }

    @Override
    public Checkpoint published() {
        return checkpoint();
    }

    @Override
    public synchronized Checkpoint checkpoint() {
        String text = CheckpointNote.text("test", head, Instant.EPOCH);
        SignedNote note =
                new SignedNote(text, List.of(new SignedNote.Signature("test", logKey().keyId(), signature(text))));
        return new Checkpoint("test", head, Instant.EPOCH, note.render());
    }

    @Override
    public Witnesses witnesses() {
        return witnesses;
    }

    @Override
    public synchronized Receipt receipt(long index) {
        String record = new String(leaves.get((int) index).publicPart(), StandardCharsets.UTF_8);
        StringBuilder proof = new StringBuilder();
        inclusionProof(index, head.size())
                .forEach(hash -> proof.append(hash.base64()).append('\n'));
        return new Receipt(
                index,
                "chancery receipt v2\n" + record + "\n\nc2sp.org/tlog-proof@v1\nindex " + index + "\n" + proof + "\n"
                        + checkpoint().note());
    }

    /** Returns the root of the complete subtree of 256^level leaves at this position. */
    private byte[] tileHash(int level, long position) {
        int width = (int) Math.pow(WIDTH, level);
        MerkleFrontier subtree = new MerkleFrontier();
        leaves.subList((int) position * width, (int) (position + 1) * width)
                .forEach(leaf -> subtree.add(leaf.publicPart()));
        return subtree.head().root().bytes();
    }

    /** Returns the key that verifies this ledger's receipts. */
    public VerifierKey logKey() {
        byte[] encoded = pair.getPublic().getEncoded();
        return new VerifierKey("test", Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    }

    private byte[] signature(String text) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(pair.getPrivate());
            signer.update(text.getBytes(StandardCharsets.UTF_8));
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair pair() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {}
}
