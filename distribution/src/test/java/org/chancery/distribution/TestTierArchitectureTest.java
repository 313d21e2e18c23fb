package org.chancery.distribution;

import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules.forModuleOf(getClass()).check(0);
    }
}
