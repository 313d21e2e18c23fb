package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.ReleaseWorkflowFixture.COLLEAGUE;
import static org.chancery.engine.ReleaseWorkflowFixture.REASON;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;

/** Tests a release approved through standbys, where the leader crashes before the effective date. */
@Tag(Suite.CLUSTER)
class ReleaseClusterIT extends ThreeNodeFixture {

    private final StatisticsModels.ManualClock clock = new StatisticsModels.ManualClock();

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config = ReleaseWorkflowFixture.config(
                "engine-" + node, directory(node), clock, ReleaseWorkflowFixture.files("permit"));
        nodes.put(node, new Node(ledgerNode, EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    @Test
    void nextLeaderDeploysItOnceAndMigrates() throws InterruptedException {
        ReleaseWorkflowFixture one = new ReleaseWorkflowFixture(standbys().getFirst(), "permit");
        ReleaseWorkflowFixture other = new ReleaseWorkflowFixture(standbys().getLast(), "permit");
        String open = one.submit("65");
        LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(2);
        String id = one.propose(
                one.createDraft("\"review\"", "\"examine\""),
                new Terms(
                        REASON,
                        Optional.of(day),
                        MigrationPolicy.MIGRATE,
                        Optional.empty(),
                        Map.of("review", "examine")));
        ReleaseWorkflowFixture.assertRejected(
                "release.same-person", () -> one.releases().approve(ANALYST, id));
        other.releases().approve(COLLEAGUE, id);

        nodes.remove(leader()).crash();
        clock.advance(Duration.ofDays(2));

        assertThat(one.executionState(one.submit("65")).version()).isEqualTo(2);
        await("the open case is migrated", () -> other.executionState(open).version() == 2);
        assertThat(other.findRecords("release-in-force", id)).hasSize(1);
        assertThat(other.releases().deniedAttempts(AUDITOR)).hasSize(1);
    }
}
