package org.chancery.perf;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.ledger.Cluster;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        // The benchmarks in src/main are the fixtures of this module, so calls are followed through them too.
        TestTierRules rules = TestTierRules.forModuleOf(getClass(), Bench.class).expensive(Quorum.class, Cluster.class);
        assertThat(rules.violations(2)).isEmpty();
    }
}
