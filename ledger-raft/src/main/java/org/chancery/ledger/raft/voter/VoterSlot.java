package org.chancery.ledger.raft.voter;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.consensus.LeafDispatcher;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a local voter's state across restarts, whether or not it is running. */
public final class VoterSlot {

    private static final Logger LOG = LoggerFactory.getLogger(VoterSlot.class);

    private final String id;
    private final String kind;
    private final VoterDirectory directory;
    private final LeafDispatcher dispatcher = new LeafDispatcher();
    private final Map<String, LeafDispatcher> sideDispatchers = new ConcurrentHashMap<>();
    private final PeerRpc rpc = new PeerRpc(this);
    private volatile Optional<RunningVoter> running = Optional.empty();
    private volatile Optional<LedgerException> failure = Optional.empty();
    private final Map<Optional<String>, TreeHead> lastHeads = new ConcurrentHashMap<>();

    /** @param kind 'engine', 'standby' or 'log-only' */
    VoterSlot(String id, String kind, VoterDirectory directory) {
        this.id = id;
        this.kind = kind;
        this.directory = directory;
    }

    public String id() {
        return id;
    }

    String kind() {
        return kind;
    }

    public VoterDirectory directory() {
        return directory;
    }

    public LeafDispatcher dispatcher() {
        return dispatcher;
    }

    /** Returns the dispatcher of a side ledger. */
    public LeafDispatcher dispatcher(String side) {
        return sideDispatchers.computeIfAbsent(side, first -> new LeafDispatcher());
    }

    public PeerRpc rpc() {
        return rpc;
    }

    public Optional<RunningVoter> running() {
        return running;
    }

    /** Returns the error that keeps the voter from running; empty if it was stopped deliberately. */
    public Optional<LedgerException> failure() {
        return failure;
    }

    /** @throws LedgerException with the reason, if the voter is not running */
    public RunningVoter requireRunning() {
        return running.orElseThrow(
                () -> failure.orElseGet(() -> new LedgerException.Unavailable("Voter " + id + " is stopped")));
    }

    /** @throws LedgerException if the voter currently has no replica of this side ledger */
    public LedgerReplica requireReplica(String side) {
        return requireRunning()
                .sideLedgers()
                .replica(side)
                .orElseThrow(() -> new LedgerException.Unavailable(
                        id + " does not have the ledger " + side + " yet; try again in a moment"));
    }

    /**
     * Returns the tree head, or the last known one if the store is unreadable.
     *
     * @param side empty for the main ledger
     */
    TreeHead head(Optional<String> side) {
        try {
            running.flatMap(voter ->
                            side.isEmpty() ? Optional.of(voter.main()) : side.flatMap(voter.sideLedgers()::replica))
                    .ifPresent(replica -> lastHeads.put(side, replica.store().head()));
        } catch (LedgerException storeFailed) {
            LOG.debug("{} cannot read its tree head", id, storeFailed);
        }
        return lastHeads.getOrDefault(side, TreeHead.EMPTY);
    }

    /** @throws LedgerException for the first damaged store of any ledger */
    public void verifyStores() {
        RunningVoter voter = requireRunning();
        voter.main().store().verifyAll();
        voter.sideLedgers().replicas().values().forEach(side -> side.store().verifyAll());
    }

    /** Records the running voter and clears any failure. */
    public void markStarted(RunningVoter voter) {
        failure = Optional.empty();
        running = Optional.of(voter);
    }

    /** Records why the voter cannot run. */
    public void markFailed(LedgerException reason) {
        failure = Optional.of(reason);
    }

    /** Stops the voter until its process is restarted. Its own threads may call this. */
    void stopInBackground(LedgerException reason) {
        markFailed(reason);
        Thread.ofPlatform().daemon().name("stop-" + id).start(this::stop);
    }

    /** Stops the voter if it is running, and keeps its last tree heads. */
    public synchronized void stop() {
        Optional<RunningVoter> stopping = running;
        stopping.ifPresent(voter -> {
            head(Optional.empty());
            sideDispatchers.keySet().forEach(side -> head(Optional.of(side)));
            running = Optional.empty();
            voter.close();
        });
    }
}
