package org.chancery.engine.workbench;

import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.Test;

class AppealPackTest {
    @Test
    void scenariosPass() {
        PackScenarioRunner.assertPasses(ShippedPacks.files("appeal"));
    }
}
