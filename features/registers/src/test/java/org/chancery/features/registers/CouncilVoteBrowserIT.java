package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two delegates carry a motion of {@code chain-governance}, whose vote is a called process. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CouncilVoteBrowserIT {

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @Test
    void eachDelegateGetsAnEmptyFormAndASummaryWithoutCodes(@TempDir Path data) {
        try (ConsoleFixture console = new ConsoleFixture(data)) {
            Engine engine = console.bean(Engine.class);
            String number = new RetryingClient(Duration.ofMinutes(1))
                    .call(() -> engine.cases()
                            .start(
                                    PermitFixture.newStaffApplicant(),
                                    "chain-governance",
                                    GovernancePackTest.motion("land"),
                                    "motion"));
            RegistrationCaseFixture.complete(console, "secretary", number, Map.of("examination", "accept"));

            vote(console, "delegate", "zh-CN", "议案能否付诸表决", "提交账号所属单位", "示例市政务服务管理局");
            vote(console, "delegate2", "en", "Can the motion be put to the vote?", "Sent from an account of", "示例市税务局");

            assertThat(engine.tasks().inbox(ScenarioActors.named("consortium-ops"), number))
                    .hasSize(1);
            assertThat(console.browserErrors).isEmpty();
        }
    }

    private void vote(
            ConsoleFixture console,
            String delegate,
            String language,
            String callersDecision,
            String sender,
            String member) {
        Page page = console.openAs(delegate, language, ColorScheme.LIGHT, 1280, 800);
        page.locator(".task-name").click();
        BrowserRetry.until(page, page.locator("[data-key=claim]")::click, page.locator(".form-panel input"));
        assertThat(page.locator(".task-summary").innerText())
                .contains(callersDecision, "add voter-4 abab", sender, member)
                .doesNotContain("admit-member", "obstacle");
        assertThat(page.locator(".form-panel input:checked")).hasCount(0);
        screens.screenshot(page, "council-vote-" + language);

        page.locator("input[id*=c-choice]").first().check();
        BrowserRetry.until(page, page.locator(".form-panel > .primary")::click, page.locator(".notice-done"));
        assertThat(page.locator(".task-name")).hasCount(0);
    }
}
