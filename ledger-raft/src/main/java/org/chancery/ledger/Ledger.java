package org.chancery.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * One Raft group's permanent log as seen from one node.
 *
 * <p><b>Durability.</b> {@link #append} returns only after a quorum has fsynced the entry and the local store holds the
 * leaf. An acknowledged entry survives the loss of any minority of nodes.
 *
 * <p><b>Order and replay.</b> Every node sees the same leaves in the same order. A leaf is delivered either to the
 * local {@link #append} call waiting for it or, if there is none, to the {@link CommitListener}; never to both.
 *
 * <p><b>Threading.</b> All methods are thread-safe. Reads never block on a quorum.
 */
public interface Ledger extends TileReader, AutoCloseable {

    /** Largest public part in bytes: a C2SP tlog-tiles entry bundle carries a 16-bit length. */
    int MAX_PUBLIC_BYTES = 65_535;

    /** Maximum lag at which a cosigned checkpoint is still the published one. */
    Duration MAX_COSIGNING_LAG = Duration.ofSeconds(10);

    /** Maximum number of batch-appended entries awaiting a quorum at a time. */
    int MAX_IN_FLIGHT = 4_096;

    /** Largest encrypted private part in bytes. */
    int MAX_PRIVATE_BYTES = 8 * 1024 * 1024;

    /**
     * Appends an entry and waits for a quorum.
     *
     * @param entry the entry; if the log already holds its id, nothing changes and the existing leaf is returned
     * @param term the leadership term in which the caller decided, from {@link #writableTerm()}; every member rejects
     *     the entry if it reaches the log in another term, so a decision based on stale state is never applied
     * @throws LedgerException.NoQuorum nothing was changed; retry later
     * @throws LedgerException.StaleTerm nothing was changed; catch up and decide again
     * @throws LedgerException.UnknownOutcome the entry may still be committed; call {@link #find} once a later append
     *     has succeeded
     * @throws LedgerException.TooLarge nothing was changed; the entry can never be appended
     * @throws LedgerException.Invalid nothing was changed; the entry breaks a rule of the {@link #consortium}
     */
    AppendResult append(LedgerEntry entry, long term);

    /**
     * Appends a batch of entries, which is much cheaper than appending them one by one. Leaf order is not guaranteed,
     * so ordered data needs its own sequence numbers. Applies backpressure: at most {@link #MAX_IN_FLIGHT} entries are
     * in flight across all callers.
     *
     * <p>On failure, some entries may have been committed. Retry with the same entries; they are deduplicated.
     *
     * @return the results, in input order
     * @throws LedgerException as {@link #append(LedgerEntry, long)}, for the first entry that failed
     */
    default List<AppendResult> append(List<LedgerEntry> entries, long term) {
        return entries.stream().map(entry -> append(entry, term)).toList();
    }

    /** Returns the term in which this node can append; empty if it is not the leader or has no quorum. */
    Optional<Long> writableTerm();

    /** Finds the leaf that holds this record in the local log. */
    Optional<AppendResult> find(UUID recordId);

    /** Size and root of the tree this node holds. */
    TreeHead head();

    /** Reads one leaf with its encrypted private part. */
    Leaf leaf(long index);

    /** Reads the leaves {@code [from, to)} in order; at most 1,000 per call, fewer at the end of the log. */
    List<Leaf> leaves(long from, long to);

    /**
     * Returns a leaf's record as JSON in UTF-8: its public part, merged with its opening if it is confidential. Never
     * publish the result.
     *
     * @throws LedgerException.Unreadable if this node cannot decrypt the opening
     */
    default byte[] record(Leaf leaf) {
        return RecordOpening.isConfidential(leaf.publicPart()) ? RecordOpening.open(leaf, cipher()) : leaf.publicPart();
    }

    /** Like {@link #record(Leaf)}, for an entry that is being proposed. */
    default byte[] record(LedgerEntry entry) {
        return record(new Leaf(head().size(), 0, entry.id(), entry.publicPart(), entry.privatePart()));
    }

    /** Like {@link #record(Leaf)}, by index. */
    default byte[] record(long index) {
        return record(leaf(index));
    }

    /** RFC 9162 §2.1.3 proof that leaf {@code index} is in the tree of {@code size} leaves. */
    List<Hash> inclusionProof(long index, long size);

    /** RFC 9162 §2.1.4 proof that the tree of {@code from} leaves is a prefix of the tree of {@code to} leaves. */
    List<Hash> consistencyProof(long from, long to);

    /** Returns this node's latest signed checkpoint (C2SP tlog-checkpoint), without cosignatures. */
    Checkpoint checkpoint();

    /**
     * Returns when the Ed25519 key that signs checkpoints replaced its predecessor. Empty for the log's first key, or if
     * this node's key history does not have that change yet.
     */
    default Optional<Instant> logKeyAddedAt() {
        return Optional.empty();
    }

    /** Returns messaging to members in other processes; empty if all members run in this process. */
    Optional<ClusterMessaging> messaging();

    /** Returns the organisations that share this ledger; empty for a ledger that cannot have any, such as a shard. */
    default Optional<Consortium> consortium() {
        return Optional.empty();
    }

    /** Returns what this node's organisation owns under the roster in force. */
    default MemberScope memberScope() {
        return consortium()
                .map(own -> new MemberScope(own.roster().filter(MemberRoster::isShared), own.node(), own.rosters()))
                .orElse(MemberScope.ALL);
    }

    /** Returns the {@linkplain Consortium#secret secret} that only this organisation has; empty unless the ledger is shared. */
    default Optional<byte[]> memberSecret() {
        return consortium().filter(_ -> memberScope().isShared()).map(Consortium::secret);
    }

    /** Returns the witnesses of this log and their signatures. */
    WitnessService witnesses();

    /** Returns the side ledgers; none if this is itself a side ledger. */
    default SideLedgerService sideLedgers() {
        return SideLedgerService.none();
    }

    /**
     * Returns the checkpoint to publish: the latest cosigned one, or {@link #checkpoint} if the witnesses lag by more
     * than {@link #MAX_COSIGNING_LAG}. Its size never exceeds the local log, and never decreases while the node still
     * has those leaves.
     */
    Checkpoint publishedCheckpoint();

    /**
     * Returns a leaf's receipt under the latest checkpoint that meets the witness policy; waits a few seconds for one.
     * It opens nothing of a confidential record.
     *
     * @throws LedgerException.Unavailable if there is none yet; the call can be retried
     */
    Receipt receipt(long index);

    /** Returns the cipher that encrypts and decrypts private parts with the group key. */
    GroupCipher cipher();

    /**
     * Sets the listener for leaves that no local caller is waiting for. It is called in leaf order on the apply thread
     * and must return quickly. Earlier leaves are not redelivered: read them with {@link #leaves}.
     *
     * @return the log size at which delivery starts
     */
    long subscribe(CommitListener listener);

    /** Returns this node's disk space; unlimited unless configured. */
    default DiskSpace disk() {
        return DiskSpace.unlimited();
    }

    /** Returns this node's view of peers, roles and tree heads, for the UI and health checks. */
    LedgerStatus status();

    /** Stops this node's member cleanly; acknowledged entries are preserved. */
    @Override
    void close();

    /** Receives leaves that were appended on another node or whose local caller stopped waiting. */
    @FunctionalInterface
    interface CommitListener {
        void onCommit(Leaf leaf);
    }
}
