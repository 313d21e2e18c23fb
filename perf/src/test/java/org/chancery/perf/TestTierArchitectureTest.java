package org.chancery.perf;

import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.cli.BenchLauncher;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        // The benchmarks in src/main are the fixtures of this module, so calls are followed through them too.
        TestTierRules rules =
                TestTierRules.forModuleOf(getClass(), BenchLauncher.class).expensive(LedgerNode.class);
        rules.check(1);
    }
}
