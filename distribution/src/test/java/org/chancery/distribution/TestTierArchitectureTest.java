package org.chancery.distribution;

import org.chancery.testkit.TestTierRules;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class TestTierArchitectureTest {

    @Test
    void testsFollowTheTierRules() {
        TestTierRules.forModuleOf(getClass()).expensive(SpringApplication.class).check(0);
    }
}
