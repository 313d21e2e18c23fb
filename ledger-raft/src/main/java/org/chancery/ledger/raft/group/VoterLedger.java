package org.chancery.ledger.raft.group;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.DiskSpace;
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
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.raft.consensus.LeafDispatcher;
import org.chancery.ledger.raft.consensus.LedgerAppender;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.witness.CosignatureCollector;

/**
 * One local voter's view of a ledger. The instance survives voter restarts; while the voter is stopped, access to the
 * log fails but {@link #status} still works.
 */
class VoterLedger implements Ledger {

    private static final int MAX_LEAVES = 1_000;
    private static final long RECEIPT_TIMEOUT_MILLIS = 5_000;

    protected final VoterSlot slot;
    private final LeafDispatcher dispatcher;
    private final LedgerAppender appender;
    protected final LocalVoterGroup group;
    private final PublishedCheckpointSelector checkpointSelector = new PublishedCheckpointSelector();
    private final SideLedgerService sideLedgers;

    VoterLedger(VoterSlot slot, LeafDispatcher dispatcher, LocalVoterGroup group, SideLedgerService sideLedgers) {
        this.slot = slot;
        this.dispatcher = dispatcher;
        this.appender = group.newAppender(dispatcher);
        this.group = group;
        this.sideLedgers = sideLedgers;
    }

    /** Returns this voter's replica, or throws a {@link org.chancery.ledger.LedgerException} if it is unavailable. */
    LedgerReplica replica() {
        return slot.requireRunning().main();
    }

    @Override
    public AppendResult append(LedgerEntry entry, long term) {
        return appender.append(replica(), entry, term);
    }

    @Override
    public List<AppendResult> append(List<LedgerEntry> entries, long term) {
        return appender.append(replica(), entries, term);
    }

    @Override
    public Optional<Long> writableTerm() {
        return slot.running()
                .filter(running -> group.isStandalone() || slot.rpc().isFormatSupportedByAll())
                .flatMap(running -> localWritableTerm());
    }

    /** Treats a stopping voter as not writable rather than as an error. */
    private Optional<Long> localWritableTerm() {
        try {
            return appender.writableTerm(replica());
        } catch (LedgerException.Unavailable stopped) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<AppendResult> find(UUID recordId) {
        return store().find(recordId);
    }

    @Override
    public TreeHead head() {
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
        return replica().signer().latest();
    }

    @Override
    public Checkpoint publishedCheckpoint() {
        Checkpoint newest = checkpoint();
        return checkpointSelector.select(
                newest,
                witnesses().awaitCosigned(0, Duration.ZERO),
                store().head().size());
    }

    @Override
    public Optional<Instant> logKeyAddedAt() {
        return group.logKeyAddedAt();
    }

    @Override
    public Optional<ClusterMessaging> messaging() {
        return group.isStandalone() ? Optional.empty() : Optional.of(slot.rpc());
    }

    @Override
    public WitnessService witnesses() {
        return group.witnesses().main();
    }

    @Override
    public SideLedgerService sideLedgers() {
        return sideLedgers;
    }

    @Override
    public Receipt receipt(long index) {
        Checkpoint witnessed = awaitWitnessed(index + 1)
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "The witnesses that witnesses.policy requires have not cosigned entry " + index
                                + " yet. Nothing is lost; retry shortly, and check the witnesses if this persists"));
        return ReceiptFactory.of(store(), index, witnessed);
    }

    /** See {@link LocalVoterGroup#bestEffortReceipt}. */
    Receipt bestEffortReceipt(long index) {
        Checkpoint covering = awaitWitnessed(index + 1)
                .or(() -> witnesses().awaitCosigned(index + 1, Duration.ZERO).filter(this::isApplied))
                .orElseGet(this::checkpoint);
        return ReceiptFactory.of(store(), index, covering);
    }

    /** For a ledger without any witnesses, the log's own signature is all there is to wait for. */
    private Optional<Checkpoint> awaitWitnessed(long size) {
        Checkpoint signed = replica().signer().awaitCovering(size, RECEIPT_TIMEOUT_MILLIS);
        return witnesses() instanceof CosignatureCollector collector
                        && !collector.status().isEmpty()
                ? collector.awaitQuorum(size, store()::size, Duration.ofMillis(RECEIPT_TIMEOUT_MILLIS))
                : Optional.of(signed);
    }

    /** Witnesses may have cosigned what another voter has and this one has not applied yet. */
    private boolean isApplied(Checkpoint checkpoint) {
        return checkpoint.head().size() <= store().head().size();
    }

    @Override
    public GroupCipher cipher() {
        return slot.requireRunning().cipher();
    }

    @Override
    public long subscribe(CommitListener listener) {
        return dispatcher.subscribe(listener, () -> store().head().size());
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
        return replica().store();
    }
}
