package org.chancery.ledger.raft;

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
import org.chancery.ledger.Backup;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Joining;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.Members;
import org.chancery.ledger.QuorumConfig;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests shard ledgers on a single machine and in a cluster. */
@Tag(Suite.CLUSTER)
class ShardLedgersIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final TrialShard EAST = new TrialShard("east");
    private static final TrialShard WEST = new TrialShard("west");

    @TempDir
    Path temp;

    private LocalNodes nodes;

    private QuorumConfig single(String folder) {
        return new QuorumConfig(ORIGIN, temp.resolve(folder), List.of(0, 0, 0), Duration.ofSeconds(4), 2);
    }

    @Test
    void onOneMachineItIsSealedAndComesBackFromABackupAsAShardInALaterTerm() throws Exception {
        long term;
        try (LocalGroup group = LocalGroup.start(single("data"))) {
            Ledger main = group.ledger();
            Entry added = EAST.added(main);
            Records.surely(() -> main.append(added, main.writableTerm().orElse(0L)));
            Ledger east = EAST.beside(main);
            east.witnesses().judge(TrialShard::judge);
            TrialShard.seal(east);
            TrialShard.awaitWitnessed(east, group.verifierKey(), temp.resolve("data"));
            term = east.leaf(0).term();
            assertThat(east.members()).isEmpty();
            assertThat(temp.resolve("data/sealing.policy")).content().contains("log " + ORIGIN);

            group.stop("voter-1"); // persists its latest checkpoints
            assertThat(east.status().head().size()).isOne();
            assertThatThrownBy(() -> group.ledger("voter-2").sides().toldOfShard("west"))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageContaining("voter-1");
            group.start("voter-1");
            BackupMaking.make(single("data"), temp.resolve("backup"), Optional.empty(), "");
        }
        BackupRestoring.restore(
                temp.resolve("backup"), single("restored"), new Backup.Wish(false, Optional.empty(), Optional.empty()));
        try (LocalGroup group = LocalGroup.start(single("restored"))) {
            assertThat(group.ledger().sides().all().get("east").shard()).isTrue();
            Ledger east = EAST.beside(group.ledger());
            assertThat(Records.appendSurely(east).index()).isOne();
            assertThat(east.leaf(1).term()).isGreaterThan(term);
        }
    }

    @Test
    void inAClusterEachIsLedByItsOwnNodeThroughChangesOfKeysAndNodes() throws Exception {
        try (LocalNodes founded = LocalNodes.found(ORIGIN, temp)) {
            nodes = founded;
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(EAST.added(nodes.ledger("voter-1")));
            nodes.append(WEST.added(nodes.ledger("voter-1")));
            theLeadGoesToTheMostPreferredThatIsReady();
            topicsAreApart();
            keysOfPersonsAreWrittenFromEveryNode();
            nodes.running()
                    .keySet()
                    .forEach(node -> shard(EAST, node).witnesses().judge(TrialShard::judge));
            TrialShard.seal(shard(EAST, "voter-2"));
            aFollowersBackupHasAllThatWasAcknowledged();
            aShardThatStandsStillIsSignedAndCosignedUnderTheNextKey();
            aLeaderThatIsReplacedNeitherLeadsNorVotes();
            aLogOnlyLeaderMakesWayThoughNoEngineIsReady();
        }
    }

    private void theLeadGoesToTheMostPreferredThatIsReady() {
        members(EAST, "voter-1").mayLead(true);
        awaitLeader(EAST, "voter-1");
        for (String node : nodes.running().keySet()) {
            members(EAST, node).mayLead(true);
            members(WEST, node).mayLead(true);
        }
        awaitLeader(EAST, "voter-2");
        awaitLeader(WEST, "voter-3");
        members(WEST, "voter-3").mayLead(false);
        members(WEST, "voter-3").handOver();
        awaitLeader(WEST, "voter-1");
    }

    private void topicsAreApart() {
        members(EAST, "voter-2").answer("who", question -> new byte[] {1});
        members(WEST, "voter-2").answer("who", question -> new byte[] {2});
        nodes.ledger("voter-2").members().orElseThrow().answer("who", question -> new byte[] {3});
        assertThat(members(EAST, "voter-1").ask("voter-2", "who", new byte[0], Duration.ofSeconds(60)))
                .containsExactly(1);
    }

    private void keysOfPersonsAreWrittenFromEveryNode() {
        nodes.running().forEach((node, group) -> {
            String person = "east/p-" + node;
            byte[] key = Records.createSurely(group.personKeys(), person);
            assertThat(key).hasSize(32);
            nodes.running()
                    .values()
                    .forEach(other -> assertThat(Records.createSurely(other.personKeys(), person))
                            .isEqualTo(key));
            Records.await(
                    "all to purge it",
                    () -> Records.surely(() -> group.personKeys().erase(person)).isEmpty());
            nodes.running()
                    .values()
                    .forEach(other -> assertThatThrownBy(() -> Records.createSurely(other.personKeys(), person))
                            .hasMessageContaining("was erased"));
        });
    }

    private void aFollowersBackupHasAllThatWasAcknowledged() {
        long last = nodes.append(Records.of(UUID.randomUUID())).index();
        String follower = nodes.leader().equals("voter-3") ? "voter-1" : "voter-3";
        Backup.Made made = Backup.make(nodes.config(follower), temp.resolve("backup"), Optional.empty(), "");
        assertThat(made.checkpoint().head().size()).isGreaterThan(last);
        assertThat(made.leftOut()).isZero();
    }

    private void aShardThatStandsStillIsSignedAndCosignedUnderTheNextKey() throws Exception {
        LogKeys.Officer officer = new LogKeys.Officer("clerk.test", temp.resolve("clerk.p12"));
        String known = LogKeys.officer(officer) + "\n";
        for (String node : nodes.running().keySet()) {
            Files.writeString(nodes.folder(node).resolve("officers.vkey"), known);
        }
        nodes.stop("voter-3");
        nodes.leader();
        String next = LogKeys.change(
                        nodes.config("voter-3"), new LogKeys.Reason.Routine(), List.of(officer), Clock.systemUTC())
                .key();
        nodes.start("voter-3");
        TrialShard.awaitWitnessed(shard(EAST, "voter-2"), next, nodes.folder("voter-2"));
    }

    private void aLeaderThatIsReplacedNeitherLeadsNorVotes() {
        awaitLeader(EAST, "voter-2");
        Joining joining = nodes.join("voter-4");
        nodes.append(Orders.entry(Orders.signed(
                members(EAST, "voter-1").roster(),
                members(EAST, "voter-3").roster(),
                joining.change(),
                "remove voter-2")));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        awaitLeader(EAST, "voter-1");
        RaftServer.Division east =
                nodes.get("voter-1").slot("voter-1").required("east").division();
        Records.await(
                "the successor to vote in its place",
                () -> east.getRaftConf().getAllPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .collect(Collectors.toSet())
                        .equals(Set.of("voter-1", "voter-3", "voter-4")));
        members(EAST, "voter-4").mayLead(true);
        awaitLeader(EAST, "voter-4");
        assertThat(Records.appendSurely(shard(EAST, "voter-4")).index()).isOne();
    }

    private void aLogOnlyLeaderMakesWayThoughNoEngineIsReady() {
        List.of("voter-1", "voter-3", "voter-4")
                .forEach(node -> members(EAST, node).mayLead(false));
        nodes.stop("voter-2");
        nodes.append(Orders.entry(Orders.signed(
                members(EAST, "voter-1").roster(), members(EAST, "voter-3").roster(), "role voter-4 log-only")));
        Records.await(
                "a node with a database to lead",
                () -> Stream.of("voter-1", "voter-3")
                        .anyMatch(node -> shard(EAST, node).writableTerm().isPresent()));
    }

    private Ledger shard(TrialShard shard, String node) {
        return shard.beside(nodes.ledger(node));
    }

    private Members members(TrialShard shard, String node) {
        return shard(shard, node).members().orElseThrow();
    }

    /** Waits until the node can append and voter-1 reports it as the leader. */
    private void awaitLeader(TrialShard shard, String node) {
        Records.await(node + " to lead " + shard.name(), () -> {
            LedgerStatus seen = shard(shard, "voter-1").status();
            return shard(shard, node).writableTerm().isPresent()
                    && members(shard, "voter-1").leader().equals(Optional.of(node))
                    && seen.quorum()
                    && seen.peers().stream()
                            .allMatch(peer -> peer.id().equals(node) == (peer.role() == LedgerStatus.Role.LEADER));
        });
    }
}
