package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules rules = TestTierRules.forModuleOf(getClass());
        assertThat(rules.violations(0)).isEmpty();
    }
}
