package org.chancery.ledger.raft.keyadmin;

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
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.group.LedgerClusterFixture;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a cluster that signs with SM2 in addition to Ed25519. */
@Tag(Suite.CLUSTER)
class ClusterAdditionalSignatureIT {

    private static final String ORIGIN = "chancery.test/lines";
    private static final SigningConfig WITH_SM2 =
            new SigningConfig(Set.of(SigningConfig.Algorithm.SM2), Optional.empty());
    private static final List<String> FOUNDERS = List.of("voter-1", "voter-2", "voter-3");

    @TempDir
    Path temp;

    @Test
    void additionalKeyChangesOnAllNodesAndReachesAJoiningNode() throws IOException {
        LogKeyAdmin.Officer clerk = new LogKeyAdmin.Officer("clerk.test", temp.resolve("clerk.p12"));
        try (LedgerClusterFixture nodes = bootstrap(clerk)) {
            Function<String, LedgerNodeConfig> config =
                    node -> nodes.config(node).withSigning(WITH_SM2);
            nodes.start(config, FOUNDERS.toArray(String[]::new));
            nodes.append(1);
            nodes.awaitEqualHeads();
            String main = nodes.get("voter-1").verifierKey();
            nodes.stop("voter-3");
            String key = LogKeyAdmin.rotate(
                            config.apply("voter-3"),
                            new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.SM2),
                            new LogKeyAdmin.Reason.Routine(),
                            List.of(clerk),
                            Clock.systemUTC())
                    .key();
            nodes.start(config, "voter-3");
            FOUNDERS.forEach(node -> VoterGroupFixture.await(
                    node + " signs with the new key",
                    () -> signingKeys(nodes.get(node)).equals(List.of(main, key))));

            PendingJoin joining = nodes.join("voter-4");
            nodes.append(MembershipEntryFixture.entry(MembershipEntryFixture.approvedChange(
                    nodes.ledger("voter-1").messaging().orElseThrow().membership(),
                    nodes.ledger("voter-2").messaging().orElseThrow().membership(),
                    joining.change())));
            assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
            nodes.start(config, "voter-4");
            assertThat(signingKeys(nodes.get("voter-4"))).containsExactly(main, key);
            VoterGroupFixture.await(
                    "the newcomer tells of the change",
                    () -> LogKeyFiles.main(nodes.directory("voter-4"))
                                    .history()
                                    .events(ORIGIN)
                                    .size()
                            >= 2);
        }
    }

    /** Algorithms are fixed at bootstrap, so this replaces the default cluster in the same directories. */
    private LedgerClusterFixture bootstrap(LogKeyAdmin.Officer officer) throws IOException {
        LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap(ORIGIN, temp.resolve("nodes"));
        Files.move(temp.resolve("nodes"), temp.resolve("plain"));
        ClusterSetup.bootstrap(
                ORIGIN,
                FOUNDERS.stream()
                        .map(node ->
                                new ClusterSetup.NodeSpec(nodes.directory(node), "127.0.0.1", PortAllocator.next()))
                        .toList(),
                WITH_SM2);
        for (String node : FOUNDERS) {
            Files.writeString(
                    nodes.directory(node).resolve("officers.vkey"), LogKeyAdmin.loadOrCreateOfficerKey(officer) + "\n");
        }
        return nodes;
    }

    private static List<String> signingKeys(LocalVoterGroup node) {
        return node.signingKeys().stream()
                .flatMap(key -> key.verifierKeys().stream())
                .map(VerifierKey::text)
                .toList();
    }
}
