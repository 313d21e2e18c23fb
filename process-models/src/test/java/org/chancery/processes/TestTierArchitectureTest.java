package org.chancery.processes;

import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass()).expensive(LedgerNode.class);
        rules.check(0);
    }
}
