package org.chancery.features.registers;

import static org.chancery.features.registers.StaffTrainingFixture.NOT_CERTIFIED;
import static org.chancery.features.registers.StaffTrainingFixture.STARTER;
import static org.chancery.features.registers.StaffTrainingFixture.assertRejected;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.ThreeNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the course and the approvals to standbys, which forward them to the leader. */
@Tag(Suite.CLUSTER)
class ApproverQualificationClusterIT extends ThreeNodeFixture {

    private final Clock clock =
            Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), Instant.parse("2026-11-23T01:00:00Z")));

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config =
                StaffTrainingFixture.config("engine-" + node, directory(node).resolve("engine"), clock);
        nodes.put(node, new Node(ledgerNode, EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    @Test
    void forwardedApprovalNeedsTheCertificate() throws InterruptedException {
        StaffTrainingFixture one = new StaffTrainingFixture(standbys().getFirst());
        StaffTrainingFixture other = new StaffTrainingFixture(standbys().getLast());
        Actor learner = StaffTrainingFixture.newLearner();
        Release first = one.propose(Optional.empty());
        Release second = one.propose(Optional.empty());

        assertRejected(NOT_CERTIFIED, () -> other.releases().approve(learner, first.id()));
        assertRejected(
                "release.approval-required",
                () -> other.engine().models().deploy(learner, "practice", STARTER.resources()));

        one.certify(learner);
        other.releases().approve(learner, first.id());
        await("the release is active", () -> one.isActive(first));

        one.revoke(learner);
        assertRejected(NOT_CERTIFIED, () -> other.releases().approve(learner, second.id()));
        assertNodesConsistent();
    }
}
