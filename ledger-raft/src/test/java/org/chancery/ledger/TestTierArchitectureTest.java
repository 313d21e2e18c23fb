package org.chancery.ledger;

import org.chancery.ledger.raft.LocalGroup;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass()).expensive(Quorum.class, LocalGroup.class);
        rules.check(4);
    }
}
