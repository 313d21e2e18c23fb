package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientRequest;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Head;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.testkit.KeepInFastTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests appends while voters are stopped and restarted. */
@KeepInFastTier("I1: no append succeeds without a quorum")
class GroupLifeIT {

    @TempDir
    Path data;

    @Test
    void allVotersHoldTheSameLeavesAndARestartGoesOnWhereItWas() {
        UUID id = UUID.randomUUID();
        Head before;
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            Records.surely(() -> ledger.append(Records.of(id), Records.awaitTerm(ledger)));
            Records.appendSurely(ledger, 20);
            Records.awaitEqualHeads(group);
            before = ledger.head();
            assertThat(before.size()).isEqualTo(21);
        }
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            assertThat(ledger.head()).isEqualTo(before);
            assertThat(ledger.find(id)).map(Committed::index).contains(0L);
            assertThat(Records.appendSurely(ledger).index()).isEqualTo(21);
            Records.awaitEqualHeads(group);
        }
    }

    @Test
    void withoutAQuorumAnAppendIsRefusedBeforeItIsProposedAndChangesNothingAndTheGroupRecoversByItself() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            Records.appendSurely(ledger);
            long term = Records.awaitTerm(ledger);
            Head before = ledger.head();
            group.stop("voter-2");
            group.stop("voter-3");

            // These reasons come from the check before the proposal; an append that times out gives another.
            assertThatThrownBy(() -> ledger.append(Records.of(UUID.randomUUID()), term))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageMatching(".*(1 of 3 voters answer|this voter does not lead the group).*");
            assertThat(ledger.head()).isEqualTo(before);
            assertThat(ledger.status().quorum()).isFalse();
            assertThat(ledger.status().peers())
                    .extracting(Peer::role)
                    .hasSize(3) // voter-1 steps down at about this time
                    .endsWith(Role.UNREACHABLE, Role.UNREACHABLE);

            group.start("voter-2");
            group.start("voter-3");
            assertThat(Records.appendSurely(ledger).index()).isEqualTo(1);
            Records.awaitEqualHeads(group);
            assertThat(ledger.head().size()).isEqualTo(2);
        }
    }

    @Test
    void oneOfThreeMayBeMissingAndCatchesUp() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            group.stop("voter-3");
            Records.appendSurely(group.ledger(), 5);
            assertThatThrownBy(() -> group.ledger("voter-3").head()).isInstanceOf(LedgerException.Unavailable.class);
            group.start("voter-3");
            Records.awaitEqualHeads(group);
        }
    }

    @Test
    void theSameIdIsAppendedOnce() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            UUID id = UUID.randomUUID();
            Supplier<Committed> append = () -> ledger.append(Records.of(id), Records.awaitTerm(ledger));
            Committed first = Records.surely(append);
            assertThat(Records.surely(append)).isEqualTo(first);
            assertThat(ledger.head().size()).isEqualTo(1);
        }
    }

    @Test
    void whatWasDecidedInAnotherTermIsRefusedByEveryMember() throws Exception {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            long term = Records.awaitTerm(ledger);
            assertThatThrownBy(() -> ledger.append(Records.of(UUID.randomUUID()), term - 1))
                    .isInstanceOf(LedgerException.StaleTerm.class);

            // Bypasses the proposer's check, as a concurrent leader change would. The log rejects it too.
            UUID id = UUID.randomUUID();
            VoterSlot slot = group.slot("voter-1");
            Voter voter = slot.required().voter();
            AwaitedAppend wait = slot.delivery().await(id, new AtomicBoolean());
            voter.submit(
                            voter.membership().ledgerGroup(),
                            new Proposal(term - 1, Records.of(id)).encode(),
                            RaftClientRequest.writeRequestType())
                    .join();
            assertThatThrownBy(wait::ended).isInstanceOf(LedgerException.StaleTerm.class);
            Records.appendSurely(ledger);
            Records.awaitEqualHeads(group);
            assertThat(ledger.find(id)).isEmpty();
            assertThat(ledger.head().size()).isEqualTo(1);
        }
    }

    @Test
    void anEntryThatIsTooLargeIsRefusedAndTheLargestIsNot() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            long term = Records.awaitTerm(ledger);
            byte[] most = new byte[Ledger.MAX_PRIVATE_BYTES];
            assertThatThrownBy(() -> ledger.append(
                            new Entry(UUID.randomUUID(), new byte[Ledger.MAX_PUBLIC_BYTES + 1], new byte[0]), term))
                    .isInstanceOf(LedgerException.TooLarge.class);
            Entry largest = new Entry(UUID.randomUUID(), new byte[Ledger.MAX_PUBLIC_BYTES], most);
            Records.surely(() -> ledger.append(largest, ledger.writableTerm().orElse(0L)));
            Records.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").leaf(0).privatePart()).hasSize(most.length);
        }
    }

    @Test
    void theStatusNamesEveryVoter() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            AtomicReference<LedgerStatus> seen = new AtomicReference<>();
            Records.await("a majority, and that the others follow", () -> {
                seen.set(group.ledger().status());
                return seen.get().quorum()
                        && seen.get().peers().stream().skip(1).allMatch(peer -> peer.role() == Role.FOLLOWER);
            });
            LedgerStatus status = seen.get();
            assertThat(status.leader()).contains("voter-1");
            assertThat(status.singleMachine()).isTrue();
            assertThat(status.peers()).extracting(Peer::id).containsExactly("voter-1", "voter-2", "voter-3");
            assertThat(status.peers()).extracting(Peer::kind).containsExactly("engine", "log-only", "log-only");
            assertThat(status.peers())
                    .extracting(Peer::role)
                    .containsExactly(Role.LEADER, Role.FOLLOWER, Role.FOLLOWER);
        }
    }

    @Test
    void keysOfPersonsWithoutAMajorityAreNotHiddenByALedgerThatHasOne() throws Exception {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            Records.await("both groups", () -> ledger.status().personKeys());
            for (String voter : List.of("voter-2", "voter-3")) {
                group.slot(voter).required().voter().persons().close();
            }
            Records.await(
                    "keys known to be without a majority",
                    () -> ledger.status().quorum() && !ledger.status().personKeys());
            assertThatThrownBy(() -> group.personKeys().create("p-new")).isInstanceOf(LedgerException.NoQuorum.class);
            Records.appendSurely(ledger);

            for (String voter : List.of("voter-2", "voter-3")) {
                group.stop(voter);
                group.start(voter);
            }
            Records.await(
                    "both groups again",
                    () -> ledger.status().quorum() && ledger.status().personKeys());
        }
    }

    @Test
    void closingLeavesNoThreadThatKeepsTheProcessAlive() {
        Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(group.ledger());
        }
        Records.await(
                "no non-daemon thread left",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> !before.contains(thread) && !thread.isDaemon() && thread.isAlive()));
    }
}
