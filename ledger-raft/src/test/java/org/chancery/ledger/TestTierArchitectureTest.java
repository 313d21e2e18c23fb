package org.chancery.ledger;

import org.chancery.ledger.raft.LocalVoterGroup;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass()).expensive(LedgerNode.class, LocalVoterGroup.class);
        rules.check(4);
    }
}
