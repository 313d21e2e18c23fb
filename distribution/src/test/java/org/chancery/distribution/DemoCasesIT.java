package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.demo.DemoProgress;
import org.chancery.engine.CaseService;
import org.chancery.engine.Engine;
import org.chancery.engine.ModelService;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Starts the demo with its example cases. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
@ExtendWith(OutputCaptureExtension.class)
class DemoCasesIT {

    @Test
    void newDemoGetsHundredsOfCasesOfEveryServiceAndShowsItsProgress(@TempDir Path data, CapturedOutput log) {
        try (ConsoleFixture console = ConsoleFixture.with(Object.class, data, Map.of("chancery.example-cases", true))) {
            Engine engine = console.bean(Engine.class);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> console.bean(DemoProgress.class).percent() < 100);
            Page page = console.openAs("auditor", "en", ColorScheme.LIGHT, 1280, 800);
            assertThat(page.locator(".demo-progress").textContent()).startsWith("Creating example cases");
            console.closePages();

            await().atMost(Duration.ofMinutes(12))
                    .until(() -> log.getAll().contains("Finished creating example cases"));

            List<CaseService.Summary> cases =
                    engine.cases().list(RegistrationCaseFixture.actor(console, "auditor"), "", 0, 500);
            assertThat(log.getAll().lines().filter(line -> line.contains("stopped early")))
                    .as("a busy machine may lose its quorum for a moment")
                    .allMatch(line -> line.contains("NoQuorum"));
            assertThat(cases).hasSizeGreaterThan(200);
            assertThat(cases)
                    .extracting(CaseService.Summary::service)
                    .containsAll(engine.models().services().stream()
                            .map(ModelService.Service::key)
                            .toList());
            assertThat(cases)
                    .extracting(summary -> summary.status().name())
                    .contains("OPEN", "SUPPLEMENT_ASKED", "GRANTED", "GRANTED_IN_PART", "REFUSED", "COMPLETED");
            assertThat(engine.cases().list(RegistrationCaseFixture.actor(console, "founder"), "", 0, 500))
                    .hasSizeBetween(3, 30);
        }
    }
}
