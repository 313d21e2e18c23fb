package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that share only addresses and certificates. They run in one process, in separate directories. */
@Tag(Suite.CLUSTER)
class LedgerClusterIT {

    private static final String ORIGIN = "chancery.test/cluster";

    @TempDir
    Path temp;

    private LedgerClusterFixture nodes;

    @BeforeEach
    void bootstrap() {
        nodes = LedgerClusterFixture.bootstrap(ORIGIN, temp);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void nodeWithoutItsNodeListDoesNotStartStandalone() throws IOException {
        nodes.start("voter-1", "voter-2", "voter-3");
        nodes.leader();
        nodes.stop("voter-2");
        Files.delete(ClusterFile.pathIn(nodes.directory("voter-2")));
        LedgerNodeConfig usual = LedgerNodeConfig.singleMachine(ORIGIN, nodes.directory("voter-2"));
        assertThatThrownBy(() -> LocalVoterGroup.start(usual))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("holds voter-2 alone")
                .hasMessageContaining("join --renew");
        assertThat(nodes.directory("voter-2").resolve("voter-1")).doesNotExist();
    }

    @Test
    void clusterSurvivesTheLossAndReturnOfAnyNode() {
        nodes.start("voter-1", "voter-2", "voter-3");
        String first = nodes.leader();
        AppendResult written = nodes.append(VoterGroupFixture.entry(UUID.randomUUID()));
        byte[] key = VoterGroupFixture.createKeyWithRetry(nodes.get(first).subjectKeys(), "p-1");
        nodes.awaitEqualHeads();

        nodes.stop(first);
        String second = nodes.leader();
        assertThat(second).isNotEqualTo(first);
        Ledger ledger = nodes.get(second).ledger();
        assertThat(ledger.find(written.id())).contains(written);
        assertThat(nodes.findSubjectKey(second, "p-1")).contains(key);
        nodes.append(
                120); // triggers a snapshot, so the entries that the stopped node lacks are purged from the Raft log
        VoterGroupFixture.createKeyWithRetry(nodes.get(second).subjectKeys(), "p-2");

        nodes.start(first);
        nodes.awaitEqualHeads();
        assertThat(nodes.findSubjectKey(nodes.leader(), "p-2")).isPresent();
    }

    /** All nodes share the keys: any leader can sign for the log, and any node can decrypt another's data. */
    @Test
    void allNodesHaveTheSameLog() {
        nodes.start("voter-1", "voter-2", "voter-3");
        nodes.append(1);
        nodes.awaitEqualHeads();
        assertThat(nodes.running().values())
                .extracting(LocalVoterGroup::verifierKey)
                .containsOnly(nodes.get("voter-1").verifierKey());
        UUID record = UUID.randomUUID();
        byte[] encrypted = nodes.get("voter-1").ledger().cipher().encrypt(record, new byte[] {1, 2, 3});
        assertThat(nodes.get("voter-3").ledger().cipher().decrypt(record, encrypted))
                .containsExactly(1, 2, 3);
    }

    @Test
    void nodesSeeAndCallEachOther() {
        nodes.start("voter-1", "voter-2", "voter-3");
        nodes.append(1);
        nodes.awaitEqualHeads();
        for (LocalVoterGroup node : nodes.running().values()) {
            Ledger ledger = node.ledger();
            ClusterMessaging members = ledger.messaging().orElseThrow();
            VoterGroupFixture.await(
                    members.self() + " sees all", () -> showsAllPeersInSync(ledger.status(), nodes.leader()));
            members.registerHandler(
                    "hearing",
                    request -> (members.self() + " heard " + new String(request, StandardCharsets.UTF_8))
                            .getBytes(StandardCharsets.UTF_8));
        }
        byte[] response = nodes.get("voter-3")
                .ledger()
                .messaging()
                .orElseThrow()
                .request("voter-2", "hearing", "three".getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(10));
        assertThat(new String(response, StandardCharsets.UTF_8)).isEqualTo("voter-2 heard three");

        nodes.stop("voter-2");
        assertThatThrownBy(() -> nodes.get("voter-3")
                        .ledger()
                        .messaging()
                        .orElseThrow()
                        .request("voter-2", "hearing", new byte[] {1}, Duration.ofSeconds(10)))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("voter-2 did not respond");
        VoterGroupFixture.await(
                "voter-3 misses voter-2",
                () -> nodes.get("voter-3").ledger().status().peers().stream()
                        .anyMatch(peer -> peer.id().equals("voter-2") && peer.role() == Role.UNREACHABLE));
    }

    private static boolean showsAllPeersInSync(LedgerStatus status, String leader) {
        return status.quorum()
                && status.subjectKeyQuorum()
                && status.leader().filter(leader::equals).isPresent()
                && status.peers().stream()
                        .allMatch(peer -> (peer.role() == Role.LEADER)
                                        == peer.id().equals(leader)
                                && peer.role() != Role.UNREACHABLE
                                && peer.kind().equals(peer.id().equals(leader) ? "engine" : "standby")
                                && peer.head().filter(status.head()::equals).isPresent());
    }

    /** A node that lost its votes must not bootstrap a second group with other absent nodes. */
    @Test
    void nodeWhoseLogWasMovedAwayLearnsOfItFromTheLeader() throws IOException {
        nodes.start("voter-1", "voter-2", "voter-3");
        nodes.append(20);
        nodes.awaitEqualHeads();
        nodes.stop("voter-2");
        for (String lost : List.of("raft", "store", "persons")) {
            Files.move(nodes.directory("voter-2").resolve("voter-2").resolve(lost), temp.resolve("lost-" + lost));
        }
        nodes.start("voter-2");
        nodes.awaitEqualHeads();
        assertThat(nodes.get("voter-2").ledger().head().size()).isEqualTo(20);
    }

    @Test
    void directoryOfTheWrongKindIsRejected() throws IOException {
        assertThatThrownBy(() -> ClusterSetup.bootstrap(
                        ORIGIN,
                        List.of(new ClusterSetup.NodeSpec(nodes.directory("voter-1"), "127.0.0.1", 1)),
                        SigningConfig.ED25519_ONLY))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("already holds a voter");
        assertThatThrownBy(() -> LocalVoterGroup.start(new LedgerNodeConfig(
                        "other.test/log", nodes.directory("voter-1"), List.of(), Duration.ofSeconds(4), 0)))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("belongs to the cluster of the log " + ORIGIN);
        Path file = ClusterFile.pathIn(nodes.directory("voter-1"));
        Files.writeString(file, Files.readString(file).replace("voter-2 127", "voter-2  127"));
        assertThatThrownBy(() -> nodes.start("voter-1"))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("line 3");
    }

    @Test
    void leadershipIsConfirmedOnlyWhileAMajorityKnowsNoLaterTerm() {
        nodes.start("voter-1", "voter-2", "voter-3");
        List<ClusterMessaging> all = nodes.running().values().stream()
                .map(node -> node.ledger().messaging().orElseThrow())
                .toList();
        VoterGroupFixture.await(
                "one is confirmed",
                () -> all.stream().filter(ClusterMessaging::confirmLeadership).count() == 1);

        byte[] later = ByteBuffer.allocate(Long.BYTES).putLong(1_000).array();
        all.forEach(member -> member.registerHandler("term", request -> later));
        assertThat(all).noneMatch(ClusterMessaging::confirmLeadership);
    }
}
