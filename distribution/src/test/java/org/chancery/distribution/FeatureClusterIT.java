package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** A cluster gets more features in a rolling restart (ADR 0064). */
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class FeatureClusterIT {

    private static final String PROPOSALS = "/api/nodes/proposals";
    private static final Map<String, List<String>> ENABLE_VOTING = Map.of("changes", List.of("enable voting"));

    @Test
    void enablesAFeatureOnceAllNodesHaveItAndThenRefusesANodeWithout(@TempDir Path directory) throws Exception {
        List<ClusterSetup.NodeSpec> specs = new ArrayList<>();
        for (String name : List.of("one", "two", "three")) {
            DataFiles.createOwnerOnly(directory.resolve(name));
            specs.add(new ClusterSetup.NodeSpec(directory.resolve(name), "127.0.0.1", PortAllocator.next()));
        }
        ClusterSetup.bootstrap("chancery.local/main", specs, new SigningConfig(Set.of(), Optional.empty()));
        try (FeatureNodeProcess one = new FeatureNodeProcess(specs.get(0).data());
                FeatureNodeProcess two = new FeatureNodeProcess(specs.get(1).data());
                FeatureNodeProcess three = new FeatureNodeProcess(specs.get(2).data())) {
            one.launch("registers");
            two.launch("registers").awaitReady();
            one.awaitReady();
            three.launch("all").awaitReady();
            one.launch("all").awaitReady();

            HttpResponse<String> early = FeatureNodeProcess.await() // until the restart's election is over
                    .until(() -> one.post("admin", PROPOSALS, ENABLE_VOTING), answer -> answer.statusCode() < 500);
            assertThat(early.body()).contains("nodes.feature-missing", "do not answer: voter-2.");

            two.launch("all").awaitReady();
            assertThat(one.get("auditor", "/api/books").body()).contains("nodes.not-enabled");
            assertThat(one.showsElections()).isFalse();
            assertThat(one.get("auditor", "/transparency").body())
                    .contains("registers")
                    .doesNotContain("elections");
            one.registerCompany(); // access and ratings would write rows, which the gate rejects
            assertThat(one.post("admin", PROPOSALS, Map.of("changes", List.of("enable monitors")))
                            .body())
                    .contains("nodes.feature-required");

            HttpResponse<String> proposal = one.post("admin", PROPOSALS, ENABLE_VOTING);
            String confirmation = PROPOSALS + "/"
                    + FeatureNodeProcess.succeed(proposal).path("number").asString() + "/confirm";
            FeatureNodeProcess.await()
                    .untilAsserted(() -> FeatureNodeProcess.succeed(three.post("admin2", confirmation, ENABLE_VOTING)));
            for (FeatureNodeProcess node : List.of(one, two, three)) {
                FeatureNodeProcess.await().until(node::showsElections);
            }
            assertThat(one.get("auditor", "/transparency").body()).contains("elections");

            assertThat(two.launch("registers").awaitRefusal()).contains("this node lacks: voting.");
            FileSystemUtils.deleteRecursively(directory.resolve("two/engine")); // like a node that has just joined
            assertThat(two.launch("registers").awaitRefusal()).contains("this node lacks: voting.");

            three.launch("registers,voting").awaitReady(); // the others were never enabled, so they may go again
            assertThat(three.output()).doesNotContain("rebuilt");
            assertThat(three.hasCompany()).isTrue();
        }
    }
}
