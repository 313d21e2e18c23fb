package org.chancery.docs;

import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;

/** Keeps the generated reference pages current. Run it with {@code -Dchancery.regenerate} to rewrite them. */
class ReferencePagesTest {

    private static final String NOTICE =
            "<!-- Generated: ./chancery test ReferencePagesTest -Dchancery.regenerate -->\n";

    @Test
    void configurationPageIsCurrent() throws Exception {
        GeneratedPage.assertCurrent("docs/reference/configuration.md", NOTICE + ConfigurationPageGenerator.generate());
    }

    @Test
    void errorCodePageIsCurrent() throws Exception {
        GeneratedPage.assertCurrent("docs/reference/error-codes.md", NOTICE + ErrorCodePageGenerator.generate());
    }

    @Test
    void eventTypePageIsCurrent() throws Exception {
        GeneratedPage.assertCurrent("docs/reference/event-types.md", NOTICE + EventTypePageGenerator.generate());
    }

    @Test
    void metricsPageIsCurrent() throws Exception {
        GeneratedPage.assertCurrent("docs/reference/metrics.md", NOTICE + MetricsPageGenerator.generate());
    }

    @Test
    void scenarioPageIsCurrent() throws Exception {
        GeneratedPage.assertCurrent("docs/reference/scenarios.md", NOTICE + ScenarioPageGenerator.generate());
    }
}
