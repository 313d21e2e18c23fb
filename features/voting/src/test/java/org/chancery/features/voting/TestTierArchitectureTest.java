package org.chancery.features.voting;

import org.chancery.console.ConsoleFixture;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules.forModuleOf(getClass())
                .expensive(LedgerNode.class, ConsoleFixture.class)
                .check(0);
    }
}
