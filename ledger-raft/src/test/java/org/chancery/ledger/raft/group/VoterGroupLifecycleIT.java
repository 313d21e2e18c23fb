package org.chancery.ledger.raft.group;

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
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.consensus.EntryProposal;
import org.chancery.ledger.raft.consensus.PendingAppend;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests appends while voters are stopped and restarted. */
@KeepInFastTier("I1: no append succeeds without a quorum")
class VoterGroupLifecycleIT {

    @TempDir
    Path data;

    @Test
    void allVotersHoldTheSameLeavesAcrossARestart() {
        UUID id = UUID.randomUUID();
        TreeHead before;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            VoterGroupFixture.retry(
                    () -> ledger.append(VoterGroupFixture.entry(id), VoterGroupFixture.awaitTerm(ledger)));
            VoterGroupFixture.appendWithRetry(ledger, 20);
            VoterGroupFixture.awaitEqualHeads(group);
            before = ledger.head();
            assertThat(before.size()).isEqualTo(21);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            assertThat(ledger.head()).isEqualTo(before);
            assertThat(ledger.find(id)).map(AppendResult::index).contains(0L);
            assertThat(VoterGroupFixture.appendWithRetry(ledger).index()).isEqualTo(21);
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    @Test
    void appendWithoutAQuorumChangesNothingAndTheGroupRecovers() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            VoterGroupFixture.appendWithRetry(ledger);
            long term = VoterGroupFixture.awaitTerm(ledger);
            TreeHead before = ledger.head();
            group.stop("voter-2");
            group.stop("voter-3");

            // These reasons come from the check before the proposal; an append that times out gives another.
            assertThatThrownBy(() -> ledger.append(VoterGroupFixture.entry(UUID.randomUUID()), term))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageMatching(".*(1 of 3 voters respond|this voter does not lead the group).*");
            assertThat(ledger.head()).isEqualTo(before);
            assertThat(ledger.status().quorum()).isFalse();
            assertThat(ledger.status().peers())
                    .extracting(Peer::role)
                    .hasSize(3) // voter-1 steps down at about this time
                    .endsWith(Role.UNREACHABLE, Role.UNREACHABLE);

            group.start("voter-2");
            group.start("voter-3");
            assertThat(VoterGroupFixture.appendWithRetry(ledger).index()).isEqualTo(1);
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(ledger.head().size()).isEqualTo(2);
        }
    }

    @Test
    void oneOfThreeMayBeMissingAndCatchesUp() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            group.stop("voter-3");
            VoterGroupFixture.appendWithRetry(group.ledger(), 5);
            assertThatThrownBy(() -> group.ledger("voter-3").head()).isInstanceOf(LedgerException.Unavailable.class);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    @Test
    void sameIdIsAppendedOnce() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            UUID id = UUID.randomUUID();
            Supplier<AppendResult> append =
                    () -> ledger.append(VoterGroupFixture.entry(id), VoterGroupFixture.awaitTerm(ledger));
            AppendResult first = VoterGroupFixture.retry(append);
            assertThat(VoterGroupFixture.retry(append)).isEqualTo(first);
            assertThat(ledger.head().size()).isEqualTo(1);
        }
    }

    @Test
    void entryFromAnotherTermIsRejectedByEveryMember() throws Exception {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            long term = VoterGroupFixture.awaitTerm(ledger);
            assertThatThrownBy(() -> ledger.append(VoterGroupFixture.entry(UUID.randomUUID()), term - 1))
                    .isInstanceOf(LedgerException.StaleTerm.class);

            // Bypasses the proposer's check, as a concurrent leader change would. The log rejects it too.
            UUID id = UUID.randomUUID();
            VoterSlot slot = group.slot("voter-1");
            RaftVoter voter = slot.requireRunning().voter();
            PendingAppend wait = slot.dispatcher().register(id, new AtomicBoolean());
            voter.submit(
                            voter.membership().ledgerGroup(),
                            new EntryProposal(term - 1, VoterGroupFixture.entry(id)).encode(),
                            RaftClientRequest.writeRequestType())
                    .join();
            assertThatThrownBy(wait::result).isInstanceOf(LedgerException.StaleTerm.class);
            VoterGroupFixture.appendWithRetry(ledger);
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(ledger.find(id)).isEmpty();
            assertThat(ledger.head().size()).isEqualTo(1);
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void entryThatIsTooLargeIsRejectedAndTheLargestIsNot() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            long term = VoterGroupFixture.awaitTerm(ledger);
            byte[] most = new byte[Ledger.MAX_PRIVATE_BYTES];
            assertThatThrownBy(() -> ledger.append(
                            new LedgerEntry(UUID.randomUUID(), new byte[Ledger.MAX_PUBLIC_BYTES + 1], new byte[0]),
                            term))
                    .isInstanceOf(LedgerException.TooLarge.class);
            LedgerEntry largest = new LedgerEntry(UUID.randomUUID(), new byte[Ledger.MAX_PUBLIC_BYTES], most);
            VoterGroupFixture.retry(
                    () -> ledger.append(largest, ledger.writableTerm().orElse(0L)));
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").leaf(0).privatePart()).hasSize(most.length);
        }
    }

    @Test
    void statusNamesEveryVoter() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            AtomicReference<LedgerStatus> seen = new AtomicReference<>();
            VoterGroupFixture.await("a majority, and that the others follow", () -> {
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
    @Tag(Suite.CLUSTER)
    void subjectKeyQuorumIsReportedSeparatelyFromTheLedgers() throws Exception {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger ledger = group.ledger();
            VoterGroupFixture.await("both groups", () -> ledger.status().subjectKeyQuorum());
            for (String voter : List.of("voter-2", "voter-3")) {
                group.slot(voter).requireRunning().voter().subjectKeyGroup().close();
            }
            VoterGroupFixture.await(
                    "keys known to be without a majority",
                    () -> ledger.status().quorum() && !ledger.status().subjectKeyQuorum());
            assertThatThrownBy(() -> group.subjectKeys().create("p-new")).isInstanceOf(LedgerException.NoQuorum.class);
            VoterGroupFixture.appendWithRetry(ledger);

            for (String voter : List.of("voter-2", "voter-3")) {
                group.stop(voter);
                group.start(voter);
            }
            VoterGroupFixture.await(
                    "both groups again",
                    () -> ledger.status().quorum() && ledger.status().subjectKeyQuorum());
        }
    }

    @Test
    void closingLeavesNoThreadThatKeepsTheProcessAlive() {
        Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
        }
        VoterGroupFixture.await(
                "no non-daemon thread left",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> !before.contains(thread) && !thread.isDaemon() && thread.isAlive()));
    }
}
