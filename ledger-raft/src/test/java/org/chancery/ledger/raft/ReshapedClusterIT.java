package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Joining;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Roster.Node;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding and removing nodes under write load. They run in one process, in separate directories. */
@Tag(Suite.CLUSTER)
class ReshapedClusterIT {

    private static final String ORIGIN = "chancery.test/reshaped";

    @TempDir
    Path temp;

    private final AtomicBoolean writing = new AtomicBoolean(true);
    private final AtomicInteger written = new AtomicInteger();
    private LocalNodes nodes;

    @BeforeEach
    void found() {
        nodes = LocalNodes.found(ORIGIN, temp);
        nodes.start("voter-1", "voter-2", "voter-3");
    }

    @AfterEach
    void stop() {
        writing.set(false);
        nodes.close();
    }

    private Roster roster(String node) {
        return nodes.ledger(node).members().orElseThrow().roster();
    }

    private void order(String... changes) {
        List<String> at = List.copyOf(nodes.running().keySet());
        nodes.append(Orders.entry(Orders.signed(roster(at.get(0)), roster(at.get(1)), changes)));
    }

    private void write() {
        Thread.startVirtualThread(() -> {
            while (writing.get()) {
                try {
                    nodes.append(Records.of(UUID.randomUUID()));
                    written.incrementAndGet();
                } catch (RuntimeException leaving) {
                    continue; // the leader was removed from the map
                }
            }
        });
    }

    private void awaitVoting(String... ids) {
        Records.await(
                "votes of " + Set.of(ids),
                () -> nodes.running().values().stream()
                        .allMatch(node -> voting(node, Voter::ledger).equals(Set.of(ids))
                                && voting(node, Voter::persons).equals(Set.of(ids))));
    }

    private static Set<String> voting(LocalGroup node, Function<Voter, RaftServer.Division> group) {
        return Set.copyOf(group
                .apply(node.slot(node.ledger().members().orElseThrow().self())
                        .required()
                        .voter())
                .getRaftConf()
                .getCurrentPeers()
                .stream()
                .map(peer -> peer.getId().toString())
                .toList());
    }

    @Test
    void aNodeJoinsUnderLoadAndTheLeaderLeaves() throws IOException {
        byte[] key = Records.createSurely(nodes.get(nodes.leader()).personKeys(), "p-1");
        for (String node : nodes.running().keySet()) {
            Files.writeString(nodes.folder(node).resolve("accounts.json"), node.equals("voter-1") ? "[1]" : "[]");
            Files.writeString(
                    Files.createDirectories(nodes.folder(node).resolve("calendars"))
                            .resolve("cn-2027.csv"),
                    "# year: 2027");
        }
        nodes.append(120); // triggers a snapshot, so the new node cannot catch up from the Raft log alone
        write();
        Joining joining = nodes.join("voter-4");
        assertThat(joining.await(Duration.ofSeconds(2)))
                .as("before it was ordered")
                .isFalse();
        order(joining.change());
        // A retried join may be given a node list that already includes the node.
        Joining repeated =
                Cluster.join(nodes.folder("voter-4"), ClusterFile.in(nodes.folder("voter-1")), "127.0.0.1", 1);
        assertThat(repeated.fingerprint()).isEqualTo(joining.fingerprint());
        assertThat(repeated.await(Duration.ofSeconds(60))).isTrue();
        assertThat(nodes.folder("voter-4").resolve("calendars/cn-2027.csv")).hasContent("# year: 2027");
        assertThat(nodes.folder("voter-4").resolve("accounts.json"))
                .as("as two nodes have it, and not the first one that answers")
                .hasContent("[]");
        nodes.start("voter-4");
        awaitVoting("voter-1", "voter-2", "voter-3", "voter-4");
        Path raft = VoterStart.log(
                new VoterFolder(nodes.folder("voter-1").resolve("voter-1")),
                nodes.get("voter-1")
                        .slot("voter-1")
                        .required()
                        .voter()
                        .membership()
                        .ledgerGroup());
        Records.await( // written when the change is applied, shortly after it is committed
                "what it knows before Raft runs again",
                () -> RaftLogFiles.voting(raft).size() == 4);
        assertThat(nodes.key("voter-4", "p-1")).contains(key);
        assertThat(nodes.get("voter-4").verifierKey())
                .isEqualTo(nodes.get("voter-1").verifierKey());

        String leaving = nodes.leader();
        String staying = leaving.equals("voter-4") ? "voter-1" : "voter-4"; // voter-4 may have won an election by now
        order("remove " + leaving);
        LocalGroup removed = nodes.running().remove(leaving);
        awaitVoting(nodes.running().keySet().toArray(String[]::new));
        int before = written.get();
        Records.await("others write on", () -> written.get() > before + 10);
        writing.set(false);
        nodes.awaitEqualHeads();

        UUID record = UUID.randomUUID();
        byte[] sealed = nodes.ledger(nodes.leader()).cipher().seal(record, new byte[] {7});
        assertThat(nodes.ledger(staying).cipher().open(record, sealed)).containsExactly(7);
        assertThat(removed.ledger().members().orElseThrow().roster().nodes())
                .extracting(Node::id)
                .doesNotContain(leaving);
        Records.await("who is gone is not answered", () -> isRefused(removed, staying));
        removed.close();
    }

    private static boolean isRefused(LocalGroup removed, String by) {
        try {
            removed.ledger().members().orElseThrow().ask(by, "ready", new byte[0], Duration.ofSeconds(5));
            return false;
        } catch (LedgerException.Unavailable refused) {
            return true;
        }
    }

    /** The leader updates its replacement, whose node list no longer includes it, then transfers leadership. */
    @Test
    void theLeaderItselfIsReplaced() {
        Joining joining = nodes.join("voter-4");
        Records.createSurely(nodes.get(nodes.leader()).personKeys(), "p-1");
        String replaced = nodes.leader();
        order(joining.change(), "remove " + replaced);
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        try (LocalGroup gone = nodes.running().remove(replaced)) {
            awaitVoting(nodes.running().keySet().toArray(String[]::new));
        }
        UUID record = UUID.randomUUID();
        byte[] sealed = nodes.ledger(third(replaced, "voter-4")).cipher().seal(record, new byte[] {1});
        assertThat(nodes.ledger("voter-4").cipher().open(record, sealed))
                .as("under the key that the replaced one never had")
                .containsExactly(1);
        nodes.append(Records.of(UUID.randomUUID()));
        nodes.awaitEqualHeads();
    }

    /** The pending change is stored in the node list, not only in the old leader's memory. */
    @Test
    void theNextLeaderCompletesWhatTheLastOneBegan() {
        Joining joining = nodes.join("voter-4");
        String first = nodes.leader();
        String replaced = nodes.running().keySet().stream()
                .filter(node -> !node.equals(first))
                .findFirst()
                .orElseThrow();
        order(joining.change(), "remove " + replaced);
        nodes.awaitEqualHeads();
        nodes.running().remove(first).close(); // the new node has not started, so the change is still in progress
        assertThat(nodes.leader()).isNotEqualTo(first);
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        nodes.start(first);
        LocalGroup gone = nodes.running().remove(replaced);
        awaitVoting(nodes.running().keySet().toArray(String[]::new));
        assertThat(nodes.running()).containsOnlyKeys(Set.of(first, "voter-4", third(first, replaced)));
        gone.close();
        nodes.append(Records.of(UUID.randomUUID()));
        nodes.awaitEqualHeads();
    }

    /** Simulates a rolling upgrade, in which some nodes cannot yet read the newer node's format. */
    @Test
    void aNewerNodeDoesNotLeadBeforeAllReadWhatItWrites() {
        String newer = nodes.leader();
        nodes.running().forEach((id, node) -> {
            Members members = node.ledger().members().orElseThrow();
            members.reads(id.equals(newer) ? 4 : 3);
            members.mayLead(true);
        });
        Records.await("an older one leads", () -> !nodes.leader().equals(newer));
        nodes.append(Records.of(UUID.randomUUID()));
        nodes.running()
                .values()
                .forEach(node -> node.ledger().members().orElseThrow().reads(4));
        Records.await(
                "all agree", () -> nodes.ledger(nodes.leader()).writableTerm().isPresent());
    }

    @Test
    void aStandbyLeadsOnlyWhileNoEngineCan() {
        String engine = nodes.leader().equals("voter-3") ? "voter-2" : "voter-3";
        nodes.running().forEach((id, node) -> {
            node.ledger().members().orElseThrow().mayLead(true);
            if (!id.equals(engine)) {
                order("role " + id + " standby");
                nodes.awaitEqualHeads();
            }
        });
        Records.await("the engine leads", () -> nodes.leader().equals(engine));
        nodes.stop(engine);
        nodes.append(Records.of(UUID.randomUUID()));
    }

    private static String third(String one, String other) {
        return List.of("voter-1", "voter-2", "voter-3").stream()
                .filter(node -> !node.equals(one) && !node.equals(other))
                .findFirst()
                .orElseThrow();
    }
}
