package org.chancery.ledger.raft.voter;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.raft.consensus.CheckpointSigner;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyStateMachine;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;

/** A voter together with the background services that run alongside its Raft server. */
public final class RunningVoter implements AutoCloseable {

    private final RaftVoter voter;
    private final SubjectKeyStateMachine subjectKeyMachine;
    private final LedgerReplica main;
    private final SideLedgerRegistry sideLedgers;
    private final GroupCipher cipher;
    private final ConsortiumFilter consortium;
    private final Optional<LeaderPlacement> leaderPlacement;
    private final Optional<FastFailoverDetector> failoverDetector;
    private final Optional<MembershipReconciler> reconciler;
    private final Optional<PeerHeadPoller> peerHeads;
    /** The {@link #termSum} when the subject keys last caught up. */
    private volatile long caughtUpTermSum = -1;

    /**
     * @param nodes the cluster's nodes; empty if all voters run in this process
     */
    public RunningVoter(
            RaftVoter voter,
            SubjectKeyStateMachine subjectKeyMachine,
            CheckpointSigner signer,
            SideLedgerRegistry sideLedgers,
            GroupCipher cipher,
            ConsortiumFilter consortium,
            Optional<ClusterNodeRegistry> nodes,
            VoterSlot slot) {
        PeerRpc rpc = slot.rpc();
        VoterDirectory directory = slot.directory();
        this.leaderPlacement = nodes.map(list -> new LeaderPlacement(voter, sideLedgers, list, rpc, directory));
        this.failoverDetector = nodes.map(list -> new FastFailoverDetector(voter, rpc));
        this.reconciler = nodes.map(list -> new MembershipReconciler(voter, sideLedgers, list, rpc));
        this.peerHeads = nodes.map(list -> new PeerHeadPoller(
                voter,
                voter.membership().ledgerGroup(),
                Optional.of(new ForkDetector(voter, subjectKeyMachine.table(), consortium, slot::stopInBackground))));
        this.voter = voter;
        this.subjectKeyMachine = subjectKeyMachine;
        this.main = new LedgerReplica(voter, voter.membership().ledgerGroup(), voter.store(), signer);
        this.sideLedgers = sideLedgers;
        sideLedgers.onVoterStarted(voter, main, nodes.isPresent());
        this.cipher = cipher;
        this.consortium = consortium;
    }

    public RaftVoter voter() {
        return voter;
    }

    /** Returns whether all its Raft groups are running; a voter that cannot write its store closes itself. */
    public boolean isAlive() {
        return voter.groups().values().stream()
                .allMatch(group -> group.getInfo().isAlive());
    }

    /** Returns the remote voters' tree heads; empty if there are no remote voters. */
    public Optional<PeerHeadPoller> peerHeads() {
        return peerHeads;
    }

    /** Returns its replica of the main ledger. */
    public LedgerReplica main() {
        return main;
    }

    /** Returns its side ledger replicas. */
    public SideLedgerRegistry sideLedgers() {
        return sideLedgers;
    }

    public ConsortiumFilter consortium() {
        return consortium;
    }

    public GroupCipher cipher() {
        return cipher;
    }

    /**
     * Returns the subject keys, no older than the current term of the ledger or of any shard. After startup or a leader
     * change, the first caller waits for this member to catch up; later reads are local.
     *
     * @throws LedgerException.NoQuorum if the group cannot confirm its commit index
     */
    SubjectKeyTable subjectKeys(Duration timeout) {
        long term = peerHeads.isPresent() ? termSum() : 0;
        if (caughtUpTermSum != term) {
            catchUpSubjectKeys(timeout);
            caughtUpTermSum = term;
        }
        return subjectKeyMachine.table();
    }

    /** Increases whenever another node may have started executing cases. */
    private long termSum() {
        return voter.ledger().getInfo().getCurrentTerm()
                + sideLedgers.shards().stream()
                        .mapToLong(shard -> shard.division().getInfo().getCurrentTerm())
                        .sum();
    }

    /** Returns the Raft index of the last subject key change applied on this member. */
    long subjectKeysAppliedIndex() {
        return subjectKeyMachine.table().applied().getIndex();
    }

    /** Like {@link #subjectKeys}, but a follower always catches up first. */
    SubjectKeyTable latestSubjectKeys(Duration timeout) {
        if (peerHeads.isPresent() && !voter.subjectKeyGroup().getInfo().isLeader()) {
            catchUpSubjectKeys(timeout);
        }
        return subjectKeyMachine.table();
    }

    private void catchUpSubjectKeys(Duration timeout) {
        voter.catchUp(voter.membership().subjectKeyGroup(), ByteString.EMPTY, timeout);
    }

    /** Stops signing, then the member, then closes its stores. */
    @Override
    public void close() {
        leaderPlacement.ifPresent(LeaderPlacement::close);
        failoverDetector.ifPresent(FastFailoverDetector::close);
        reconciler.ifPresent(MembershipReconciler::close);
        peerHeads.ifPresent(PeerHeadPoller::close);
        main.signer().close();
        try (sideLedgers;
                consortium) {
            sideLedgers.stop();
            voter.close();
        }
    }
}
