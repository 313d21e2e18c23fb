package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.verify.WitnessPolicy;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterWitnessSetupTest {

    @ParameterizedTest
    @CsvSource({"3, 2, 0", "4, 3, 1", "5, 4, 1", "7, 5, 2"})
    void newClusterRequiresAQuorumThatToleratesItsLiars(int nodes, int needed, int liars, @TempDir Path temp)
            throws Exception {
        ClusterSetup.bootstrap(
                "chancery.test/main",
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(node -> new ClusterSetup.NodeSpec(temp.resolve("node-" + node), "127.0.0.1", node))
                        .toList(),
                SigningConfig.ED25519_ONLY);

        String policy = Files.readString(temp.resolve("node-2/witnesses.policy"));
        assertThat(policy).contains("group witnesses " + needed + " ");
        assertThat(WitnessPolicy.parse(policy).toleratedLiars()).isEqualTo(liars);
        assertThat(Files.readString(temp.resolve("node-2/certification.policy")))
                .contains("needed " + needed);
    }
}
