package org.chancery;

import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules =
                TestTierRules.forModuleOf(getClass()).expensive(LedgerNode.class, SpringApplication.class);
        rules.check(2);
    }
}
