package org.chancery.ledger.raft;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.GroupCipher;

/** A voter together with the background services that run alongside its Raft server. */
final class RunningVoter implements AutoCloseable {

    private final Voter voter;
    private final PersonKeyMachine persons;
    private final LedgerMember main;
    private final Sides sides;
    private final GroupCipher cipher;
    private final Optional<LeaderChoice> leading;
    private final Optional<Succession> succession;
    private final Optional<Reshaping> reshaping;
    private final Optional<PeerHeads> others;
    /** The {@link #terms} when the subject keys last caught up. */
    private volatile long personsCaughtUp = -1;

    /**
     * @param nodes the cluster's nodes; empty if all voters run in this process
     * @param questions RPC to remote voters
     */
    RunningVoter(
            Voter voter,
            PersonKeyMachine persons,
            CheckpointSigner signer,
            Sides sides,
            GroupCipher cipher,
            Optional<NodeList> nodes,
            Questions questions,
            VoterFolder folder) {
        this.leading = nodes.map(list -> new LeaderChoice(voter, sides, list, questions, folder));
        this.succession = nodes.map(list -> new Succession(voter, questions));
        this.reshaping = nodes.map(list -> new Reshaping(voter, sides, list, questions));
        this.others = nodes.map(list -> new PeerHeads(voter, voter.membership().ledgerGroup()));
        this.voter = voter;
        this.persons = persons;
        this.main = new LedgerMember(voter, voter.membership().ledgerGroup(), voter.store(), signer);
        this.sides = sides;
        sides.started(voter, main, nodes.isPresent());
        this.cipher = cipher;
    }

    Voter voter() {
        return voter;
    }

    /** Returns whether all its Raft groups are running; a voter that cannot write its store closes itself. */
    boolean alive() {
        return voter.groups().values().stream()
                .allMatch(group -> group.getInfo().isAlive());
    }

    /** Returns the remote voters' tree heads; empty if there are no remote voters. */
    Optional<PeerHeads> others() {
        return others;
    }

    /** Returns its replica of the main ledger. */
    LedgerMember main() {
        return main;
    }

    /** Returns its side ledger replicas. */
    Sides sides() {
        return sides;
    }

    GroupCipher cipher() {
        return cipher;
    }

    /**
     * Returns the subject keys, no older than the current term of the ledger or of any shard. After startup or a leader
     * change, the first caller waits for this member to catch up; later reads are local.
     *
     * @throws LedgerException.NoQuorum if the group cannot confirm its commit index
     */
    PersonKeyTable personsCaughtUp(Duration timeout) {
        long term = others.isPresent() ? terms() : 0;
        if (personsCaughtUp != term) {
            catchUpPersons(timeout);
            personsCaughtUp = term;
        }
        return persons.table();
    }

    /** Increases whenever another node may have started executing cases. */
    private long terms() {
        return voter.ledger().getInfo().getCurrentTerm()
                + sides.shards().stream()
                        .mapToLong(shard -> shard.division().getInfo().getCurrentTerm())
                        .sum();
    }

    /** Returns the Raft index of the last subject key change applied on this member. */
    long personsApplied() {
        return persons.table().applied().getIndex();
    }

    /** Like {@link #personsCaughtUp}, but a follower always catches up first. */
    PersonKeyTable personsNow(Duration timeout) {
        if (others.isPresent() && !voter.persons().getInfo().isLeader()) {
            catchUpPersons(timeout);
        }
        return persons.table();
    }

    private void catchUpPersons(Duration timeout) {
        voter.catchUp(voter.membership().personsGroup(), ByteString.EMPTY, timeout);
    }

    /** Stops signing, then the member, then closes its stores. */
    @Override
    public void close() {
        leading.ifPresent(LeaderChoice::close);
        succession.ifPresent(Succession::close);
        reshaping.ifPresent(Reshaping::close);
        others.ifPresent(PeerHeads::close);
        main.signer().close();
        try (sides) {
            sides.stop();
            voter.close();
        }
    }
}
