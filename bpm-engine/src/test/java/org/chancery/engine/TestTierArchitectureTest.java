package org.chancery.engine;

import org.chancery.engine.trial.PostgresServer;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules =
                TestTierRules.forModuleOf(getClass()).expensive(Quorum.class).ignoring(PostgresServer.class);
        rules.check(3);
    }
}
