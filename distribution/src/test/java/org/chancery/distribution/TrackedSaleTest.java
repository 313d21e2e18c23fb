package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

/** Runs a shipped service with all modules, of which its own tests have only some. */
class TrackedSaleTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);

    @Test
    void sellerSeesThatTheRegisterWasReadAndTheBankGotTheirAccount() {
        Map<String, String> files =
                new HashMap<>(ShippedPacks.files("property-transfer").texts());
        files.keySet()
                .removeIf(name -> name.endsWith(ModelFiles.SCENARIO) && !name.matches("(usual|co-owned-home)\\..*"));
        files.merge("co-owned-home.scenario", """
                the bank executes the orders
                the tracker shows READ of holderId,holderName by land
                the tracker shows READ of #bankAccount by bank
                """, String::concat);
        LegalClock legal = LegalClock.china();
        List<ServiceBundle> services = ShippedPacks.bundlesFor("accounts", legal);

        try (OfflineWorkbench workbench = new OfflineWorkbench(
                CLOCK, services, StandardFieldChecks.all(CLOCK, legal), ShippedPacks.findMissing(services))) {
            assertThat(workbench
                            .test(ModelFiles.of(files), Locale.ENGLISH, result -> {})
                            .results())
                    .singleElement()
                    .satisfies(result -> assertThat(result.failure()).isEmpty());
        }
    }
}
