package org.chancery.ledger.raft;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.Rfc6962;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a local voter's state across restarts, whether or not it is running. */
final class VoterSlot {

    private static final Logger LOG = LoggerFactory.getLogger(VoterSlot.class);
    private static final Head EMPTY = new Head(0, new Hash(Rfc6962.empty()));

    private final String id;
    private final String kind;
    private final VoterFolder folder;
    private final LeafDelivery delivery = new LeafDelivery();
    private final Map<String, LeafDelivery> sides = new ConcurrentHashMap<>();
    private final Questions questions = new Questions(this);
    private volatile Optional<RunningVoter> running = Optional.empty();
    private volatile Optional<LedgerException> refusal = Optional.empty();
    private final Map<Optional<String>, Head> lastHeads = new ConcurrentHashMap<>();

    /** @param kind 'engine', 'standby' or 'log-only' */
    VoterSlot(String id, String kind, VoterFolder folder) {
        this.id = id;
        this.kind = kind;
        this.folder = folder;
    }

    String id() {
        return id;
    }

    String kind() {
        return kind;
    }

    VoterFolder folder() {
        return folder;
    }

    LeafDelivery delivery() {
        return delivery;
    }

    /** Returns the dispatcher of a side ledger. */
    LeafDelivery delivery(String side) {
        return sides.computeIfAbsent(side, first -> new LeafDelivery());
    }

    Questions questions() {
        return questions;
    }

    Optional<RunningVoter> running() {
        return running;
    }

    /** Returns the error that keeps the voter from running; empty if it was stopped deliberately. */
    Optional<LedgerException> refusal() {
        return refusal;
    }

    /** @throws LedgerException with the reason, if the voter is not running */
    RunningVoter required() {
        return running.orElseThrow(
                () -> refusal.orElseGet(() -> new LedgerException.Unavailable("Voter " + id + " is stopped", null)));
    }

    /** @throws LedgerException if the voter currently has no replica of this side ledger */
    LedgerMember required(String side) {
        return required()
                .sides()
                .member(side)
                .orElseThrow(() -> new LedgerException.Unavailable(
                        id + " does not have the ledger " + side + " yet; try again in a moment", null));
    }

    /**
     * Returns the tree head, or the last known one if the store is unreadable.
     *
     * @param side empty for the main ledger
     */
    Head head(Optional<String> side) {
        try {
            running.flatMap(voter -> side.isEmpty() ? Optional.of(voter.main()) : side.flatMap(voter.sides()::member))
                    .ifPresent(member -> lastHeads.put(side, member.store().head()));
        } catch (LedgerException storeFailed) {
            LOG.debug("{} cannot read its tree head", id, storeFailed);
        }
        return lastHeads.getOrDefault(side, EMPTY);
    }

    /** @throws LedgerException for the first damaged store of any ledger */
    void verifyStores() {
        RunningVoter voter = required();
        voter.main().store().verifyWhole();
        voter.sides().members().values().forEach(side -> side.store().verifyWhole());
    }

    void started(RunningVoter voter) {
        refusal = Optional.empty();
        running = Optional.of(voter);
    }

    void refused(LedgerException reason) {
        refusal = Optional.of(reason);
    }

    void stop() {
        Optional<RunningVoter> stopping = running;
        stopping.ifPresent(voter -> {
            head(Optional.empty());
            sides.keySet().forEach(side -> head(Optional.of(side)));
            running = Optional.empty();
            voter.close();
        });
    }
}
