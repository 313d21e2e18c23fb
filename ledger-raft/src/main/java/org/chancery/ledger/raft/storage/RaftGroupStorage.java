package org.chancery.ledger.raft.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/** Inspects and repairs a voter's Raft storage for one group before Raft starts. */
public record RaftGroupStorage(VoterDirectory directory, RaftGroupId group) {

    /** Returns the directory of the group's log segments and metadata. */
    public Path logDirectory() {
        return directory.raft().resolve(group.getUuid().toString()).resolve("current");
    }

    public boolean hasVoteRecord() {
        return RaftLogFiles.hasVoteRecord(logDirectory());
    }

    /** Returns the voters of the last stored configuration. */
    public Set<String> voters() {
        return RaftLogFiles.readVoters(logDirectory());
    }

    /**
     * Returns whether this voter has lost its votes or state, and so must not vote in an existing group until the
     * leader sends it the configuration. State can be rebuilt only from a Raft log that starts at index 0; otherwise
     * this method deletes the log.
     */
    public boolean checkStateLost(boolean stateEmpty) {
        if (!hasVoteRecord()) {
            return true;
        }
        Optional<Long> first = RaftLogFiles.firstIndex(logDirectory());
        if (!stateEmpty || first.equals(Optional.of(0L))) {
            return false;
        }
        DataFiles.deleteRecursively(logDirectory().getParent());
        return true;
    }

    /**
     * Restores the initial voters if the node crashed before a leader sent a configuration. Raft relies only on the
     * stored configuration, and without voters no leader is ever elected.
     */
    public void bootstrap(List<RaftPeer> initialVoters) {
        if (!hasVoteRecord() && RaftLogFiles.firstIndex(logDirectory()).isEmpty()) {
            DataFiles.deleteRecursively(logDirectory().getParent()); // partly created, and has never voted
        } else if (voters().isEmpty()) {
            RaftLogFiles.writeVoters(logDirectory(), initialVoters);
        }
    }

    /**
     * Prepares a new Raft log for a group in which every voter has kept its state but lost its log. Raft would start again
     * at term 1, and a state machine fails on an entry whose term is below that of its state. Does nothing if the term is
     * stored, or there is no state.
     *
     * @param appliedTerm the term of the last entry that the state includes
     */
    public void resumeAfter(long appliedTerm, List<RaftPeer> voters) {
        if (appliedTerm > 0 && !hasVoteRecord()) {
            RaftLogFiles.writeTerm(logDirectory(), appliedTerm);
            RaftLogFiles.writeVoters(logDirectory(), voters);
        }
    }

    /**
     * Makes the log loadable: truncates a torn tail, and drops the log if it ends before the voter's state.
     *
     * @param applied Raft index of the last entry that the state includes
     */
    public void repair(long applied) {
        RaftSegmentRepair.truncateTornTail(logDirectory());
        RaftLogFiles.dropIfBehind(logDirectory(), applied);
    }
}
