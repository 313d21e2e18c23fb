package org.chancery.features.city;

import org.chancery.console.ConsoleFixture;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules.forModuleOf(getClass())
                .expensive(LedgerNode.class, SpringApplication.class, ConsoleFixture.class)
                .check(0);
    }
}
