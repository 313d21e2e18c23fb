package org.chancery.ledger.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;

/**
 * One local voter's view of a ledger. The instance survives voter restarts; while the voter is stopped, access to the
 * log fails but {@link #status} still works.
 */
class VoterLedger implements Ledger {

    private static final int MAX_LEAVES = 1_000;
    private static final long RECEIPT_MILLIS = 5_000;
    private static final int COSIGNING_MILLIS = 500;

    private final VoterSlot slot;
    private final LeafDelivery delivery;
    private final Appending appending;
    private final LocalGroup group;
    private final ShownCheckpoint shown = new ShownCheckpoint();
    private final SideLedgers sides;

    /** Creates the view of the main ledger. */
    VoterLedger(VoterSlot slot, LocalGroup group) {
        this(slot, slot.delivery(), group, new VoterSides(slot, group));
    }

    VoterLedger(VoterSlot slot, LeafDelivery delivery, LocalGroup group, SideLedgers sides) {
        this.slot = slot;
        this.delivery = delivery;
        this.appending = group.appending(delivery);
        this.group = group;
        this.sides = sides;
    }

    /** Returns this voter's replica, or throws a {@link org.chancery.ledger.LedgerException} if it is unavailable. */
    LedgerMember member() {
        return slot.required().main();
    }

    @Override
    public Committed append(Entry entry, long term) {
        return appending.append(member(), entry, term);
    }

    @Override
    public List<Committed> append(List<Entry> entries, long term) {
        return appending.append(member(), entries, term);
    }

    @Override
    public Optional<Long> writableTerm() {
        return slot.running()
                .filter(running -> group.isAlone() || slot.questions().isReadByAll())
                .flatMap(running -> ownTerm());
    }

    /** Treats a stopping voter as not writable rather than as an error. */
    private Optional<Long> ownTerm() {
        try {
            return appending.writableTerm(member());
        } catch (LedgerException.Unavailable stopped) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Committed> find(UUID recordId) {
        return store().find(recordId);
    }

    @Override
    public Head head() {
        return store().head();
    }

    @Override
    public Leaf leaf(long index) {
        return store().leaf(index);
    }

    @Override
    public List<Leaf> leaves(long from, long to) {
        return store().leaves(from, Math.min(to, from + MAX_LEAVES));
    }

    @Override
    public List<Hash> inclusionProof(long index, long size) {
        return store().inclusionProof(index, size);
    }

    @Override
    public List<Hash> consistencyProof(long from, long to) {
        return store().consistencyProof(from, to);
    }

    @Override
    public byte[] tile(int level, long index, int width) {
        return store().tile(level, index, width);
    }

    @Override
    public byte[] entries(long index, int width) {
        return store().entries(index, width);
    }

    @Override
    public Checkpoint checkpoint() {
        return member().signer().newest();
    }

    @Override
    public Checkpoint published() {
        Checkpoint newest = checkpoint();
        return shown.of(
                newest, witnesses().cosigned(0, Duration.ZERO), store().head().size());
    }

    @Override
    public Optional<Members> members() {
        return group.isAlone() ? Optional.empty() : Optional.of(slot.questions());
    }

    @Override
    public Witnesses witnesses() {
        return group.witnesses().main();
    }

    @Override
    public SideLedgers sides() {
        return sides;
    }

    @Override
    public Receipt receipt(long index) {
        LedgerMember member = member();
        Checkpoint covering =
                cosigned(index + 1).orElseGet(() -> member.signer().covering(index + 1, RECEIPT_MILLIS));
        return Receipts.of(member.store(), index, covering);
    }

    /** Waits for cosignatures only if at least one witness is responding. */
    private Optional<Checkpoint> cosigned(long size) {
        boolean anybody = witnesses().status().stream()
                .anyMatch(witness -> witness.trouble().isEmpty());
        return witnesses()
                .cosigned(size, anybody ? Duration.ofMillis(COSIGNING_MILLIS) : Duration.ZERO)
                .filter(this::isReached);
    }

    /** Witnesses may have cosigned what another voter has and this one has not applied yet. */
    private boolean isReached(Checkpoint checkpoint) {
        return checkpoint.head().size() <= store().head().size();
    }

    @Override
    public GroupCipher cipher() {
        return slot.required().cipher();
    }

    @Override
    public long follow(Follower follower) {
        return delivery.follow(follower, () -> store().head().size());
    }

    @Override
    public DiskSpace disk() {
        return group.disk();
    }

    @Override
    public LedgerStatus status() {
        return group.status(slot, Optional.empty());
    }

    @Override
    public void close() {
        group.stop(slot.id());
    }

    private LogStore store() {
        return member().store();
    }
}
