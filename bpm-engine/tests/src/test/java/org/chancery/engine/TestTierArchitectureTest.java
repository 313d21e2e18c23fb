package org.chancery.engine;

import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass())
                .expensive(LedgerNode.class)
                .ignoring(PostgresServer.class);
        rules.check(3);
    }
}
