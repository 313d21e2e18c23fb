package org.chancery.ledger;

import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass()).expensive(LedgerNode.class, LocalVoterGroup.class);
        rules.check(4);
    }
}
