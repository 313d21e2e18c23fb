package org.chancery.ledger.raft;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/** Inspects and repairs a voter's Raft storage for one group before Raft starts. */
record GroupMemory(VoterFolder folder, RaftGroupId group) {

    Path log() {
        return folder.raft().resolve(group.getUuid().toString()).resolve("current");
    }

    boolean ofVotes() {
        return RaftLogFiles.remembersVotes(log());
    }

    /** Returns the voters of the last stored configuration. */
    Set<String> voting() {
        return RaftLogFiles.voting(log());
    }

    /**
     * Returns whether this voter has lost its votes or state, and so must not vote in an existing group until the
     * leader sends it the configuration. State can be rebuilt only from a Raft log that starts at index 0; otherwise
     * this method deletes the log.
     */
    boolean lost(boolean stateEmpty) {
        if (!ofVotes()) {
            return true;
        }
        Optional<Long> first = RaftLogFiles.first(log());
        if (!stateEmpty || first.equals(Optional.of(0L))) {
            return false;
        }
        RaftLogFiles.delete(log().getParent());
        return true;
    }

    /**
     * Restores the initial voters if the node crashed before a leader sent a configuration. Raft relies only on the
     * stored configuration, and without voters no leader is ever elected.
     */
    void found(List<RaftPeer> founders) {
        if (!ofVotes() && RaftLogFiles.first(log()).isEmpty()) {
            RaftLogFiles.delete(log().getParent()); // partly created, and has never voted
        } else if (voting().isEmpty()) {
            RaftLogFiles.writeVoting(log(), founders);
        }
    }

    /**
     * Makes the log loadable: truncates a torn tail, and drops the log if it ends before the voter's state.
     *
     * @param applied Raft index of the last entry that the state includes
     */
    void mend(long applied) {
        OpenSegment.cutTorn(log());
        RaftLogFiles.dropIfBehind(log(), applied);
    }
}
