package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService.Task;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/**
 * An analyst changes the business registration rules in the browser, and a colleague releases them for next Monday.
 * Uses eight past cases by default; override with {@code -Dchancery.past=1000}.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ChangeOfLawIT {

    private static final int PAST_CASES = Integer.getInteger("chancery.past", 8);

    /** Every fourth case is granted; half of those expect no staff, which gives a risk score of 30. */
    private static final int WITHOUT_STAFF = PAST_CASES / 8;

    private static final Instant MONDAY_IN_SHANGHAI = Instant.parse("2026-11-29T16:00:00Z");
    private static final ManuallySetClock CLOCK = new ManuallySetClock(Instant.parse("2026-11-25T02:00:00Z"));
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(120));

    private static final Map<String, Object> REFUSAL =
            Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符");

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private ConsoleFixture console;
    private Engine engine;

    static class ClockConfiguration {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @Test
    void fromADraftToNextMonday(@TempDir Path data) {
        try (ConsoleFixture opened = ConsoleFixture.withFourEyes(ClockConfiguration.class, data)) {
            console = opened;
            engine = console.bean(Engine.class);
            ConsoleFixture.awaitWritable(engine);
            IntStream.range(0, PAST_CASES).forEach(this::createClosedCase);
            String inFlight = submit(PAST_CASES, 0);

            Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
            page.locator("#change-service").selectOption("est:1");
            page.locator("#change-what").fill("Fewer invoices without staff");
            BrowserRetry.until(page, page.locator("[data-way=change] .action")::click, page.locator(".draft-head"));
            edit(page);
            reviewChanges(page);
            runScenario(page);
            runBacktest(page);
            propose(page);
            approve(console.openAs("analyst2"));
            console.closePages();

            assertThat(version(submit(PAST_CASES + 1, 0))).as("on Wednesday").isEqualTo(1);
            CLOCK.set(MONDAY_IN_SHANGHAI);
            String onMonday = submit(PAST_CASES + 2, 0);
            assertThat(version(onMonday)).isEqualTo(2);
            assertThat(invoices(onMonday)).isEqualTo("25");
            assertThat(invoices(inFlight)).as("it keeps the law of its filing").isEqualTo("50");
            Page founder = console.openAs("founder");
            founder.navigate("apply/form/est");
            assertThat(founder.getByLabel("企业网站")).isEditable();

            assertThat(screens.findings()).isEmpty();
            assertThat(console.browserErrors).isEmpty();
        }
    }

    private void edit(Page page) {
        ProcessEditorPage modeler = new ProcessEditorPage(page);
        modeler.awaitFile("est.bpmn");
        modeler.open(page.url().replaceAll(".*draft=([\\w-]+).*", "$1"), "est.bpmn", "invoiceQuota");
        modeler.moveInto("invoiceQuota", "f-issue");
        modeler.drag("invoiceQuota", 0, -80);
        modeler.save();
        screens.screenshot(page, "story-1-step");

        DraftEditorPage.open(page, "est-invoice-quota.dmn");
        DraftEditorPage.typeIntoCell(page, "small-low-risk", "< 30");
        DraftEditorPage.typeIntoCell(page, "small-medium-risk", "[30..70)");
        screens.screenshot(page, "story-2-threshold");

        DraftEditorPage.open(page, "est-start.form");
        DraftEditorPage.addField(page, "c-address", "website", "企业网站", "Website");
        screens.screenshot(page, "story-3-field");
        page.locator("[data-tab=checks]").click();
        assertThat(page.locator(".checks")).hasAttribute("data-found", "none");
    }

    private void reviewChanges(Page page) {
        page.locator("[data-tab=changes]").click();
        Locator changes = page.locator(".change-list");
        for (String expected : List.of("Invoice quota", "< 30", "[30..70)", "Website")) {
            assertThat(changes).containsText(expected);
        }
        page.locator(".side-after[data-ready]").waitFor();
        screens.screenshot(page, "story-4-changes");
    }

    private void runScenario(Page page) {
        page.locator("[data-tab=scenarios]").click();
        page.locator("#scenario-name").fill("no-staff");
        page.locator("#scenario-add").click();
        assertThat(page.locator(".scenario-text h2")).hasText("no-staff");
        page.locator("#scenario-text").fill("""
                it is 2026-11-30 09:00
                the applicant files as usual but
                    staffExpected = 0
                    website = yunshan.example
                amr does register
                    registrarDecision = grant
                est-invoice-quota decided by row small-medium
                fact monthlyInvoices is 25
                """);
        page.locator("#run-one").click();
        assertThat(page.locator("[data-scenario=no-staff]")).containsText("Passed");
        screens.screenshot(page, "story-5-scenario");
    }

    private void runBacktest(Page page) {
        page.locator("[data-tab=backtest]").click();
        page.locator("#backtest-start").click();
        assertThat(page.locator(".backtest-headline")).containsText("%,d of %,d ".formatted(WITHOUT_STAFF, PAST_CASES));
        screens.screenshot(page, "story-6-backtest");
    }

    private void propose(Page page) {
        page.locator("[data-tab=approval]").click();
        assertThat(page.locator("[data-of=scenarios]")).hasAttribute("data-verdict", "GOOD");
        assertThat(page.locator("#release-effective")).hasValue("2026-11-30");
        page.locator("#release-ground").fill("SAT 2026/52 §3");
        screens.screenshot(page, "story-7-proposal");
        BrowserRetry.until(page, page.locator("#release-propose")::click, page.locator("#release-bar"));
        assertThat(page.locator("#release-approve")).hasCount(0);
    }

    private void approve(Page colleague) {
        colleague.locator("#pending-proposals a").click();
        assertThat(colleague.locator("[data-of=backtest]")).containsText("%,d".formatted(PAST_CASES));
        screens.screenshot(colleague, "story-8-approval");
        BrowserRetry.until(
                colleague,
                colleague.locator("#release-approve")::click,
                colleague.locator("#release-state[data-state=APPROVED]"));
    }

    private void createClosedCase(int index) {
        String number = submit(index, index % 8 == 7 ? 0 : 8);
        if (index % 4 != 3) {
            complete("registrar", number, REFUSAL);
            return;
        }
        complete("registrar", number, Map.of("registrarDecision", "grant"));
        RegistrationCaseFixture.APPROVALS.forEach((clerk, values) -> complete(clerk, number, values));
    }

    private String submit(int index, int staff) {
        Map<String, Object> form = new HashMap<>(RegistrationCaseFixture.application("乌鲁木齐红柳" + index + "软件有限公司"));
        form.putAll(Map.of("address", "示范路88号-" + index, "staffExpected", staff));
        return RETRY.call(() -> engine.cases().start(actor("founder"), "est", form, "key-" + index));
    }

    private void complete(String person, String number, Map<String, Object> values) {
        Task task = engine.tasks().inbox(actor(person), number).getFirst();
        RETRY.run(() -> engine.tasks().claim(actor(person), task.id()));
        RETRY.complete(engine.tasks(), actor(person), task.id(), values);
    }

    /** Grants the registration and returns the monthly invoice quota from the decision table. */
    private String invoices(String number) {
        complete("registrar", number, Map.of("registrarDecision", "grant"));
        return engine.cases().view(actor("founder"), number).fields().stream()
                .filter(field -> field.name().equals("monthlyInvoices"))
                .flatMap(field -> field.value().stream())
                .findFirst()
                .orElseThrow();
    }

    private int version(String number) {
        String definition = engine.cases().view(actor("founder"), number).definitionId();
        return engine.models().versions().stream()
                .filter(version -> version.definitionId().equals(definition))
                .findFirst()
                .orElseThrow()
                .version();
    }

    private Actor actor(String person) {
        return RegistrationCaseFixture.actor(console, person);
    }
}
