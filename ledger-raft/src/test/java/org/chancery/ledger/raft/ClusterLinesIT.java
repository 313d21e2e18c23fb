package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Joining;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a cluster that signs with SM2 in addition to Ed25519. */
@Tag(Suite.CLUSTER)
class ClusterLinesIT {

    private static final String ORIGIN = "chancery.test/lines";
    private static final Signing WITH_SM2 = new Signing(Set.of(Signing.Algorithm.SM2), Optional.empty());
    private static final List<String> FOUNDERS = List.of("voter-1", "voter-2", "voter-3");

    @TempDir
    Path temp;

    @Test
    void theKeyOfAFurtherLineChangesOnAllNodesAndComesToOneThatJoins() throws IOException {
        LogKeys.Officer clerk = new LogKeys.Officer("clerk.test", temp.resolve("clerk.p12"));
        try (LocalNodes nodes = found(clerk)) {
            Function<String, QuorumConfig> config = node -> nodes.config(node).signingWith(WITH_SM2);
            nodes.start(config, FOUNDERS.toArray(String[]::new));
            nodes.append(1);
            nodes.awaitEqualHeads();
            String main = nodes.get("voter-1").verifierKey();
            nodes.stop("voter-3");
            String key = LogKeys.change(
                            config.apply("voter-3"),
                            new LogKeys.Line.Further(Signing.Algorithm.SM2),
                            new LogKeys.Reason.Routine(),
                            List.of(clerk),
                            Clock.systemUTC())
                    .key();
            nodes.start(config, "voter-3");
            FOUNDERS.forEach(node -> Records.await(
                    node + " signs with the new key",
                    () -> signing(nodes.get(node)).equals(List.of(main, key))));

            Joining joining = nodes.join("voter-4");
            nodes.append(Orders.entry(Orders.signed(
                    nodes.ledger("voter-1").members().orElseThrow().roster(),
                    nodes.ledger("voter-2").members().orElseThrow().roster(),
                    joining.change())));
            assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
            nodes.start(config, "voter-4");
            assertThat(signing(nodes.get("voter-4"))).containsExactly(main, key);
            Records.await(
                    "the newcomer tells of the change",
                    () -> KeyFiles.main(nodes.folder("voter-4"))
                                    .history()
                                    .events(ORIGIN)
                                    .size()
                            >= 2);
        }
    }

    /** Algorithms are fixed at bootstrap, so this replaces the default cluster in the same directories. */
    private LocalNodes found(LogKeys.Officer officer) throws IOException {
        LocalNodes nodes = LocalNodes.found(ORIGIN, temp.resolve("nodes"));
        Files.move(temp.resolve("nodes"), temp.resolve("plain"));
        Cluster.found(
                ORIGIN,
                FOUNDERS.stream()
                        .map(node -> new Cluster.Seat(nodes.folder(node), "127.0.0.1", TrialPorts.next()))
                        .toList(),
                WITH_SM2);
        for (String node : FOUNDERS) {
            Files.writeString(nodes.folder(node).resolve("officers.vkey"), LogKeys.officer(officer) + "\n");
        }
        return nodes;
    }

    private static List<String> signing(LocalGroup node) {
        return node.signs().stream()
                .flatMap(key -> key.verifierKeys().stream())
                .map(VerifierKey::text)
                .toList();
    }
}
