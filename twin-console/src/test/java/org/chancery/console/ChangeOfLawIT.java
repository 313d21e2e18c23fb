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
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks.Task;
import org.chancery.engine.trial.Insistence;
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

    private static final int PAST = Integer.getInteger("chancery.past", 8);

    /** Every fourth case is granted; half of those expect no staff, which gives a risk score of 30. */
    private static final int WITHOUT_STAFF = PAST / 8;

    private static final Instant MONDAY_IN_SHANGHAI = Instant.parse("2026-11-29T16:00:00Z");
    private static final SetClock CLOCK = new SetClock(Instant.parse("2026-11-25T02:00:00Z"));
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(120));

    private static final Map<String, Object> REFUSAL =
            Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符");

    private final Gallery gallery = new Gallery(Path.of("target", "screens"));
    private Office office;
    private Engine engine;

    static class Wednesday {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @Test
    void fromADraftToNextMonday(@TempDir Path data) {
        try (Office opened = Office.withFourEyes(Wednesday.class, data)) {
            office = opened;
            engine = office.part(Engine.class);
            Office.awaitRecording(engine);
            IntStream.range(0, PAST).forEach(this::decided);
            String inFlight = file(PAST, 0);

            Page page = office.person("analyst", "en", ColorScheme.LIGHT, 1280, 800);
            page.locator("#change-service").selectOption("est:1");
            page.locator("#change-what").fill("Fewer invoices without staff");
            Patiently.until(page, page.locator("[data-way=change] .action")::click, page.locator(".draft-head"));
            edit(page);
            readTheChanges(page);
            proveIt(page);
            holdItAgainstThePast(page);
            propose(page);
            approve(office.person("analyst2"));
            office.leave();

            assertThat(version(file(PAST + 1, 0))).as("on Wednesday").isEqualTo(1);
            CLOCK.set(MONDAY_IN_SHANGHAI);
            String onMonday = file(PAST + 2, 0);
            assertThat(version(onMonday)).isEqualTo(2);
            assertThat(invoices(onMonday)).isEqualTo("25");
            assertThat(invoices(inFlight)).as("it keeps the law of its filing").isEqualTo("50");
            Page founder = office.person("founder");
            founder.navigate("apply/form/est");
            assertThat(founder.getByLabel("企业网站")).isEditable();

            assertThat(gallery.findings()).isEmpty();
            assertThat(office.complaints).isEmpty();
        }
    }

    private void edit(Page page) {
        Modeler modeler = new Modeler(page);
        modeler.awaitFile("est.bpmn");
        modeler.open(page.url().replaceAll(".*draft=([\\w-]+).*", "$1"), "est.bpmn", "invoiceQuota");
        modeler.moveInto("invoiceQuota", "f-issue");
        modeler.drag("invoiceQuota", 0, -80);
        modeler.save();
        gallery.picture(page, "story-1-step");

        Editing.open(page, "est-invoice-quota.dmn");
        Editing.typeIntoCell(page, "small-low-risk", "< 30");
        Editing.typeIntoCell(page, "small-medium-risk", "[30..70)");
        gallery.picture(page, "story-2-threshold");

        Editing.open(page, "est-start.form");
        Editing.addField(page, "c-address", "website", "企业网站", "Website");
        gallery.picture(page, "story-3-field");
        page.locator("[data-tab=checks]").click();
        assertThat(page.locator(".checks")).hasAttribute("data-found", "none");
    }

    private void readTheChanges(Page page) {
        page.locator("[data-tab=changes]").click();
        Locator changes = page.locator(".change-list");
        for (String told : List.of("Invoice quota", "< 30", "[30..70)", "Website")) {
            assertThat(changes).containsText(told);
        }
        page.locator(".side-after[data-ready]").waitFor();
        gallery.picture(page, "story-4-changes");
    }

    private void proveIt(Page page) {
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
        gallery.picture(page, "story-5-scenario");
    }

    private void holdItAgainstThePast(Page page) {
        page.locator("[data-tab=backtest]").click();
        page.locator("#backtest-start").click();
        assertThat(page.locator(".backtest-headline")).containsText("%,d of %,d ".formatted(WITHOUT_STAFF, PAST));
        gallery.picture(page, "story-6-backtest");
    }

    private void propose(Page page) {
        page.locator("[data-tab=approval]").click();
        assertThat(page.locator("[data-of=scenarios]")).hasAttribute("data-verdict", "GOOD");
        assertThat(page.locator("#enactment-effective")).hasValue("2026-11-30");
        page.locator("#enactment-ground").fill("SAT 2026/52 §3");
        gallery.picture(page, "story-7-proposal");
        Patiently.until(page, page.locator("#enactment-propose")::click, page.locator("#enactment-bar"));
        assertThat(page.locator("#enactment-approve")).hasCount(0);
    }

    private void approve(Page colleague) {
        colleague.locator("#pending-proposals a").click();
        assertThat(colleague.locator("[data-of=backtest]")).containsText("%,d".formatted(PAST));
        gallery.picture(colleague, "story-8-approval");
        Patiently.until(
                colleague,
                colleague.locator("#enactment-approve")::click,
                colleague.locator("#enactment-state[data-state=APPROVED]"));
    }

    private void decided(int place) {
        String number = file(place, place % 8 == 7 ? 0 : 8);
        if (place % 4 != 3) {
            complete("registrar", number, REFUSAL);
            return;
        }
        complete("registrar", number, Map.of("registrarDecision", "grant"));
        FiledCase.APPROVALS.forEach((clerk, values) -> complete(clerk, number, values));
    }

    private String file(int place, int staff) {
        Map<String, Object> form = new HashMap<>(FiledCase.application("乌鲁木齐红柳" + place + "软件有限公司"));
        form.putAll(Map.of("address", "示范路88号-" + place, "staffExpected", staff));
        return PATIENT.on(() -> engine.cases().start(actor("founder"), "est", form, "key-" + place));
    }

    private void complete(String person, String number, Map<String, Object> values) {
        Task task = engine.tasks().inbox(actor(person), number).getFirst();
        PATIENT.act(() -> engine.tasks().claim(actor(person), task.id()));
        PATIENT.complete(engine.tasks(), actor(person), task.id(), values);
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
        return FiledCase.actor(office, person);
    }
}
