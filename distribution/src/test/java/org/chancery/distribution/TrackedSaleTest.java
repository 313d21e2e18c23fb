package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.Test;

/** Runs a shipped service with all modules, of which its own tests have only some. */
class TrackedSaleTest {

    @Test
    void sellerSeesThatTheRegisterWasReadAndTheBankGotTheirAccount() {
        Map<String, String> files =
                new HashMap<>(ShippedPacks.files("property-transfer").texts());
        files.keySet()
                .removeIf(name -> name.endsWith(ModelFiles.SCENARIO) && !name.matches("(usual|co-owned-home)\\..*"));
        files.merge("co-owned-home.scenario", """
                the bank executes the orders
                the tracker shows READ of holderId by land
                the tracker shows READ of holderName by land
                the tracker shows READ of #bankAccount by bank
                """, String::concat);

        assertThat(PackScenarioRunner.assertPasses(ModelFiles.of(files)).results())
                .hasSize(1);
    }
}
