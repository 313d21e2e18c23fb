package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.raft.backup.BackupKeyFixture;
import org.chancery.ledger.raft.backup.LedgerBackup;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreTarget;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests shard ledgers on a single machine and in a cluster. */
@Tag(Suite.CLUSTER)
class ShardLedgersIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final ShardLedgerFixture EAST = new ShardLedgerFixture("east");
    private static final ShardLedgerFixture WEST = new ShardLedgerFixture("west");

    @TempDir
    Path temp;

    private LedgerClusterFixture nodes;

    private LedgerNodeConfig singleMachineConfig(String directory) {
        return new LedgerNodeConfig(ORIGIN, temp.resolve(directory), List.of(0, 0, 0), Duration.ofSeconds(4), 2);
    }

    @Test
    void standaloneShardIsCertifiedAndRestoredInALaterTerm() throws Exception {
        long term;
        try (LocalVoterGroup group = LocalVoterGroup.start(singleMachineConfig("data"))) {
            Ledger main = group.ledger();
            LedgerEntry added = EAST.creationEntry(main);
            VoterGroupFixture.retry(() -> main.append(added, main.writableTerm().orElse(0L)));
            Ledger east = EAST.awaitLedger(main);
            ConformanceService.of(east.witnesses()).startChecking(ShardLedgerFixture::createChecker);
            ShardLedgerFixture.appendCertifiedCase(east);
            ShardLedgerFixture.awaitWitnessed(east, group.verifierKey(), temp.resolve("data"));
            term = east.leaf(0).term();
            assertThat(east.messaging()).isEmpty();
            assertThat(temp.resolve("data/certification.policy")).content().contains("log " + ORIGIN);

            group.stop("voter-1"); // persists its latest checkpoints
            assertThat(east.status().head().size()).isOne();
            assertThatThrownBy(() -> group.ledger("voter-2").sideLedgers().addShardFields("west"))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageContaining("voter-1");
            group.start("voter-1");
            LedgerBackup.create(
                    singleMachineConfig("data"),
                    temp.resolve("backup"),
                    BackupKeyFixture.in(temp).recipient(),
                    Optional.empty(),
                    "");
        }
        LedgerBackup.restore(
                temp.resolve("backup"),
                BackupKeyFixture.in(temp).identity(),
                singleMachineConfig("restored"),
                new LedgerBackup.RestoreOptions(RestoreTarget.SAME_NODE, Optional.empty(), Optional.empty()));
        try (LocalVoterGroup group = LocalVoterGroup.start(singleMachineConfig("restored"))) {
            assertThat(group.ledger().sideLedgers().all().get("east").shard()).isTrue();
            Ledger east = EAST.awaitLedger(group.ledger());
            assertThat(VoterGroupFixture.appendWithRetry(east).index()).isOne();
            assertThat(east.leaf(1).term()).isGreaterThan(term);
        }
    }

    @Test
    void inAClusterEachIsLedByItsOwnNodeThroughChangesOfKeysAndNodes() throws Exception {
        try (LedgerClusterFixture cluster = LedgerClusterFixture.bootstrap(ORIGIN, temp)) {
            nodes = cluster;
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(EAST.creationEntry(nodes.ledger("voter-1")));
            nodes.append(WEST.creationEntry(nodes.ledger("voter-1")));
            assertPreferredReadyNodeLeads();
            assertTopicsAreIsolated();
            assertEveryNodeWritesSubjectKeys();
            nodes.running()
                    .keySet()
                    .forEach(node -> ConformanceService.of(shard(EAST, node).witnesses())
                            .startChecking(ShardLedgerFixture::createChecker));
            ShardLedgerFixture.appendCertifiedCase(shard(EAST, "voter-2"));
            assertFollowerBackupIsComplete();
            assertIdleShardIsSignedWithNewKey();
            assertReplacedLeaderIsRemoved();
            assertLogOnlyLeaderStepsDown();
        }
    }

    private void assertPreferredReadyNodeLeads() {
        members(EAST, "voter-1").setLeaderEligible(true);
        awaitLeader(EAST, "voter-1");
        for (String node : nodes.running().keySet()) {
            members(EAST, node).setLeaderEligible(true);
            members(WEST, node).setLeaderEligible(true);
        }
        awaitLeader(EAST, "voter-2");
        awaitLeader(WEST, "voter-3");
        members(WEST, "voter-3").setLeaderEligible(false);
        members(WEST, "voter-3").transferLeadership();
        awaitLeader(WEST, "voter-1");
    }

    private void assertTopicsAreIsolated() {
        members(EAST, "voter-2").registerHandler("who", request -> new byte[] {1});
        members(WEST, "voter-2").registerHandler("who", request -> new byte[] {2});
        nodes.ledger("voter-2").messaging().orElseThrow().registerHandler("who", request -> new byte[] {3});
        assertThat(members(EAST, "voter-1").request("voter-2", "who", new byte[0], Duration.ofSeconds(60)))
                .containsExactly(1);
    }

    private void assertEveryNodeWritesSubjectKeys() {
        nodes.running().forEach((node, group) -> {
            String subject = "east/p-" + node;
            byte[] key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), subject);
            assertThat(key).hasSize(32);
            nodes.running()
                    .values()
                    .forEach(other -> assertThat(VoterGroupFixture.createKeyWithRetry(other.subjectKeys(), subject))
                            .isEqualTo(key));
            VoterGroupFixture.await(
                    "all to purge it",
                    () -> VoterGroupFixture.retry(() -> group.subjectKeys().erase(subject))
                            .isEmpty());
            nodes.running()
                    .values()
                    .forEach(other -> assertThatThrownBy(
                                    () -> VoterGroupFixture.createKeyWithRetry(other.subjectKeys(), subject))
                            .hasMessageContaining("was erased"));
        });
    }

    private void assertFollowerBackupIsComplete() {
        long last = nodes.append(VoterGroupFixture.entry(UUID.randomUUID())).index();
        String follower = nodes.leader().equals("voter-3") ? "voter-1" : "voter-3";
        LedgerBackup.BackupResult result = LedgerBackup.create(
                nodes.config(follower),
                temp.resolve("backup"),
                BackupKeyFixture.in(temp).recipient(),
                Optional.empty(),
                "");
        assertThat(result.checkpoint().head().size()).isGreaterThan(last);
        assertThat(result.skippedEntries()).isZero();
    }

    private void assertIdleShardIsSignedWithNewKey() throws Exception {
        LogKeyAdmin.Officer officer = new LogKeyAdmin.Officer("clerk.test", temp.resolve("clerk.p12"));
        String known = LogKeyAdmin.loadOrCreateOfficerKey(officer) + "\n";
        for (String node : nodes.running().keySet()) {
            Files.writeString(nodes.directory(node).resolve("officers.vkey"), known);
        }
        nodes.stop("voter-3");
        nodes.leader();
        String next = LogKeyAdmin.rotate(
                        nodes.config("voter-3"), new LogKeyAdmin.Reason.Routine(), List.of(officer), Clock.systemUTC())
                .key();
        nodes.start("voter-3");
        ShardLedgerFixture.awaitWitnessed(shard(EAST, "voter-2"), next, nodes.directory("voter-2"));
    }

    private void assertReplacedLeaderIsRemoved() {
        awaitLeader(EAST, "voter-2");
        PendingJoin joining = nodes.join("voter-4");
        nodes.append(MembershipEntryFixture.entry(MembershipEntryFixture.approvedChange(
                members(EAST, "voter-1").membership(),
                members(EAST, "voter-3").membership(),
                joining.change(),
                "remove voter-2")));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        awaitLeader(EAST, "voter-1");
        RaftServer.Division east =
                nodes.get("voter-1").slot("voter-1").requireReplica("east").division();
        VoterGroupFixture.await(
                "the successor to vote in its place",
                () -> east.getRaftConf().getAllPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .collect(Collectors.toSet())
                        .equals(Set.of("voter-1", "voter-3", "voter-4")));
        members(EAST, "voter-4").setLeaderEligible(true);
        awaitLeader(EAST, "voter-4");
        assertThat(VoterGroupFixture.appendWithRetry(shard(EAST, "voter-4")).index())
                .isOne();
    }

    private void assertLogOnlyLeaderStepsDown() {
        List.of("voter-1", "voter-3", "voter-4")
                .forEach(node -> members(EAST, node).setLeaderEligible(false));
        nodes.stop("voter-2");
        nodes.append(MembershipEntryFixture.entry(MembershipEntryFixture.approvedChange(
                members(EAST, "voter-1").membership(),
                members(EAST, "voter-3").membership(),
                "role voter-4 log-only")));
        VoterGroupFixture.await(
                "a node with a database to lead",
                () -> Stream.of("voter-1", "voter-3")
                        .anyMatch(node -> shard(EAST, node).writableTerm().isPresent()));
    }

    private Ledger shard(ShardLedgerFixture shard, String node) {
        return shard.awaitLedger(nodes.ledger(node));
    }

    private ClusterMessaging members(ShardLedgerFixture shard, String node) {
        return shard(shard, node).messaging().orElseThrow();
    }

    /** Waits until the node can append and voter-1 reports it as the leader. */
    private void awaitLeader(ShardLedgerFixture shard, String node) {
        VoterGroupFixture.await(node + " to lead " + shard.name(), () -> {
            LedgerStatus seen = shard(shard, "voter-1").status();
            return shard(shard, node).writableTerm().isPresent()
                    && members(shard, "voter-1").leader().equals(Optional.of(node))
                    && seen.quorum()
                    && seen.peers().stream()
                            .allMatch(peer -> peer.id().equals(node) == (peer.role() == LedgerStatus.Role.LEADER));
        });
    }
}
