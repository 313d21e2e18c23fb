package org.chancery.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.engine.conformance.KnownEventTypes;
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

    /** The page is generated only if it describes exactly the types that the code records. */
    @Test
    void witnessKnowsExactlyTheDocumentedEventTypes() throws Exception {
        assertThat(KnownEventTypes.ALL)
                .as("types in KnownEventTypes and in the modules' ConformanceExtension")
                .containsExactlyInAnyOrderElementsOf(EventTypeScanner.scan());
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
