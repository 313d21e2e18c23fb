package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.chancery.engine.ThirdPartyModels;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code ./chancery bench conformance FOLDER}: runs random walks on the real engine for every deployable BPMN file
 * under a directory, and checks their conformance. Without a directory, it runs a sample of the default
 * {@link ThirdPartyModels}.
 */
@Tag(Suite.INTEROP)
class ThirdPartyModelConformanceIT {

    private static final int WALKS = 3;

    /** Every sixth file of the default corpus is run, because all 1,142 files take about two minutes. */
    private static final int SAMPLE_STEP = 6;

    /** Lower bound for the default sample. It leaves room for variation between seeds. */
    private static final int MIN_WALKS = 220;

    @Test
    void checkerAgreesWithTheEngineOnEveryModelThatRuns() throws Exception {
        long seed = Long.getLong("foreign.seed", 20261123L);
        long started = System.nanoTime();
        ThirdPartyModelReport report = new ThirdPartyModelReport();
        ThirdPartyModelIndex models = new ThirdPartyModelIndex(ThirdPartyModels.directory());
        int step = ThirdPartyModels.isDefault() ? SAMPLE_STEP : 1;
        try (RandomCaseWalker walker = new RandomCaseWalker()) {
            for (int i = 0; i < models.files().size(); i += step) {
                Path file = models.files().get(i);
                // each file has its own generator, so that changing one file does not affect the others
                Random random = new Random(seed ^ models.name(file).hashCode());
                new ThirdPartyModelRunner(models, walker, report).run(file, WALKS, random);
            }
            report.records = walker.records();
            System.out.println(
                    "in " + Duration.ofNanos(System.nanoTime() - started).toSeconds() + " s");
        }
        report.print(seed);
        assertThat(report.disagreements).isEmpty();
        assertThat(report.ended).isPositive();
        if (ThirdPartyModels.isDefault()) {
            // Rejecting most models, or checking few cases, would also give no disagreements.
            assertThat(report.ended).as("walks that reached the end").isGreaterThanOrEqualTo(MIN_WALKS);
            assertThat(report.conformant).as("cases judged lawful").isGreaterThanOrEqualTo(MIN_WALKS);
        }
    }
}
