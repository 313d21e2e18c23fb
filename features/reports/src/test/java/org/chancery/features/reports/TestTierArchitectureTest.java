package org.chancery.features.reports;

import org.springframework.boot.SpringApplication;
import org.chancery.ledger.node.LedgerNode;
import org.junit.jupiter.api.Test;
import org.chancery.console.ConsoleFixture;
import org.chancery.testkit.TestTierRules;
class TestTierArchitectureTest {

@Test
void testsFollowTheTierRules() {
TestTierRules.forModuleOf(getClass()).expensive(LedgerNode.class, SpringApplication.class, ConsoleFixture.class).check(0);
}
}
