package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.InboxService;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.processes.StarterServiceTemplate;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the case page and the task page show first, and their tabs. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CaseAndTaskPagesIT {

    private static final String UNKNOWN_ADDRESS = "示范路999号";

    private static ConsoleFixture console;
    private static String refused;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        refused = RegistrationCaseFixture.createRefused(console).number();
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void closePages() {
        console.closePages();
        Assertions.assertThat(screens.findings()).isEmpty();
        Assertions.assertThat(console.browserErrors).isEmpty();
    }

    /** Asserts that each element is wholly visible without scrolling. */
    private static void assertOnScreen(Page page, String... selectors) {
        for (String selector : selectors) {
            assertThat(page.locator(selector)).isInViewport(new IsInViewportOptions().setRatio(0.99));
        }
    }

    private static String taskUrl(String person, String number) {
        return "inbox?task="
                + console.bean(Engine.class)
                        .tasks()
                        .inbox(RegistrationCaseFixture.actor(console, person), number)
                        .getFirst()
                        .id();
    }

    @ParameterizedTest
    @CsvSource({"zh-CN,不予登记,审查,六十日,12345", "en,Refused,Refused after examination,60 days,for a person to review"})
    void refusalAndItsReasonComeFirst(String language, String outcome, String reason, String appeal, String review) {
        Page page = console.openAs("founder", language, ColorScheme.LIGHT, 1280, 800);
        page.navigate("case/" + refused);

        assertOnScreen(page, ".case-outcome h2", ".case-outcome .facts");
        assertThat(page.locator(".case-outcome h2")).hasText(outcome);
        assertThat(page.locator(".case-outcome .facts")).containsText(Pattern.compile(reason + ".*住所证明与申请不符"));
        assertThat(page.locator(".case-outcome")).containsText(Pattern.compile(appeal + ".*" + review));
        assertThat(page.locator(".step-tracker li")).hasCount(2);
        page.setViewportSize(390, 844);
        assertOnScreen(page, ".case-outcome h2", ".case-outcome .facts");
        screens.check(page, "outcome-refused", language);
    }

    @Test
    void trackerHasOneLinePerDepartmentAndDiagnosticsStayInTheirTabs() {
        String number = RegistrationCaseFixture.createRejectedByBank(console).number();
        Page page = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("case/" + number);

        Locator lines = page.locator(".step-tracker li");
        assertThat(lines).hasCount(8);
        assertThat(lines.nth(1))
                .hasText(Pattern.compile("Market Regulation.*Examine the registration: Grant\\s*Completed"));
        assertThat(lines.last())
                .hasText(Pattern.compile("Bank.*Reject, Identity not confirmed → Follow-up.*In progress"));
        assertThat(page.locator(".case-outcome")).isHidden();
        Assertions.assertThat(page.locator(".case-page").innerText()).doesNotContainIgnoringCase("witness", "ledger");
        assertThat(page.locator("chancery-diagram")).hasCount(0);
        screens.check(page, "tracker", "en");

        assertThat(page.locator(".case-head"))
                .not()
                .containsText(Pattern.compile("issues|record|certif", Pattern.CASE_INSENSITIVE));
        page.locator("#tab-proof").click();
        assertThat(page.locator("[data-seal]")).isVisible();
        screens.check(page, "tab-proof", "en");
    }

    @Test
    void tabsWorkByKeyboardAndAreInTheUrl() {
        Page page = console.openAs("founder");
        page.navigate("case/" + refused + "?tab=comments"); // not for applicants
        assertThat(page.getByRole(AriaRole.TAB)).hasCount(5);
        assertThat(page.locator("#panel-details")).isVisible();
        page.waitForFunction("() => performance.getEntriesByType('resource').some(({ name }) => /tabs.js/.test(name))");

        page.locator("#tab-details").focus();
        for (String step : List.of(
                "ArrowLeft proof",
                "Home details",
                "End proof",
                "ArrowRight details",
                "ArrowRight documents",
                "ArrowRight history")) {
            String tab = step.split(" ")[1];
            page.keyboard().press(step.split(" ")[0]);
            assertThat(page.locator("[role=tab][aria-selected=true]:focus")).hasId("tab-" + tab);
            assertThat(page.getByRole(AriaRole.TABPANEL)).hasId("panel-" + tab);
        }
        page.keyboard().press("Tab");
        assertThat(page.locator("#panel-history")).isFocused();
        assertThat(page).hasURL(Pattern.compile(refused + "\\?tab=history$"));
        page.reload();
        assertThat(page.locator(".trail")).isVisible();
        screens.check(page, "tab-history", "zh-CN");
        Assertions.assertThat(page.locator(".trail a[download]").all())
                .extracting(link -> link.getAttribute("aria-label"))
                .hasSizeGreaterThan(1)
                .doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "zh-CN,乌鲁木齐白杨软件有限公司,住所不在标准地址库内,原为：",
        "en,乌鲁木齐沙枣软件有限公司,The registered office is not on the official address list,Was:"
    })
    void correctionIsHighlightedBesideTheDecision(String language, String company, String problem, String was) {
        Map<String, Object> application = new HashMap<>(RegistrationCaseFixture.application(company));
        application.put("address", UNKNOWN_ADDRESS);
        String number = RegistrationCaseFixture.submit(console, application);
        Page applicant = console.openAs("founder", language, ColorScheme.LIGHT, 1280, 800);
        applicant.navigate("case/" + number);
        assertOnScreen(applicant, ".case-needed a");
        screens.screenshot(applicant, "case-needed-" + language);
        applicant.locator(".case-needed a").click();
        assertThat(applicant.locator(".task-problems li")).hasText(new String[] {problem});
        assertThat(applicant.locator(".task-summary"))
                .containsText(language.equals("en") ? "Art 16 item (3), Art 19 (2)" : "第十六条第（三）项、第十九条第二款");
        FormJsPage correction = new FormJsPage(applicant).text("address", "示范路88号");
        assertThat(applicant.locator(".task-work .fjs-form-field-checkbox input"))
                .hasId(Pattern.compile("c-addressIsNew$")); // a question; the results of checks are not in the form
        screens.check(applicant, "task-correction", language);
        correction.submitUntil(applicant.locator(".notice-done"));
        applicant.context().close();

        Page clerk = console.openAs("registrar", language, ColorScheme.LIGHT, 1280, 800);
        clerk.navigate(taskUrl("registrar", number));
        assertOnScreen(clerk, "[data-key=claim]");
        BusinessRegistrationBrowserIT.claim(clerk);
        new FormJsPage(clerk);

        screens.screenshot(clerk, "task-first-screen-" + language);
        assertOnScreen(clerk, ".task-summary", ".fjs-form-field-radio", ".form-panel > .primary");
        assertThat(clerk.locator(".changed")).hasText("示范路88号" + was + UNKNOWN_ADDRESS);
        assertThat(clerk.locator(".task-work .fjs-readonly")).hasCount(0);
        assertThat(clerk.locator(".task-summary")).containsText("1,000,000.00");
        ConsoleFixture.openTab(clerk, "history");
        clerk.locator(".trail > ol > li").last().scrollIntoViewIfNeeded();
        assertOnScreen(clerk, ".form-panel > .primary");
        assertThat(clerk).hasURL(Pattern.compile("tab=history"));
        ConsoleFixture.openTab(clerk, "summary");
        screens.check(clerk, "task-decision", language);
    }

    @Test
    void summaryAddsWhatTheFormLacksButOnlyWhatTheDepartmentMaySee() {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        RegistrationCaseFixture.complete(
                console,
                "registrar",
                number,
                Map.of("registrarDecision", "grant", "registrarNote", "kept in the office"));
        Page page = console.openAs("tax", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(taskUrl("tax", number));
        BusinessRegistrationBrowserIT.claim(page);
        new FormJsPage(page);

        Locator summary = page.locator(".task-summary");
        assertThat(summary).containsText("Business scopeSoftware development, Retail of daily goods");
        assertThat(summary).not().containsText("Outcome of the check"); // a restricted fact, for registrars only
        assertThat(summary).containsText("Decision on registrationGrant");
        assertThat(summary).containsText("Name of the legal representativeChen Siyuan");
        assertThat(summary.locator(".hint")).containsText("Representative’s identity number");
        Assertions.assertThat(page.content())
                .doesNotContain(RegistrationCaseFixture.FOUNDER_NUMBER, "13800000000", "kept in the office");
        assertThat(page.locator(".task-changes")).hasCount(0);
        assertOnScreen(page, ".form-panel > .primary");
        screens.screenshot(page, "task-long-form");
        page.keyboard().press("Control+Alt+l");
        assertThat(page.locator(".back")).isFocused();
    }

    @Test
    void diagramLogoIsVisibleOutsideTheDrawing() {
        Page page = console.openAs("founder", "en", ColorScheme.LIGHT, 390, 844);
        page.navigate("case/" + refused + "?tab=diagram");
        page.locator(".djs-shape").first().waitFor();
        page.locator(".diagram-buttons").scrollIntoViewIfNeeded();

        assertOnScreen(page, ".bjs-powered-by");
        BoundingBox logo = page.locator(".bjs-powered-by").boundingBox();
        BoundingBox drawing = page.locator(".diagram-canvas").boundingBox();
        Assertions.assertThat(logo.y).isGreaterThanOrEqualTo(drawing.y + drawing.height);
        Assertions.assertThat(logo.x + logo.width)
                .isLessThan(page.locator(".diagram-buttons button").first().boundingBox().x);
        screens.screenshot(page, "diagram-logo");
    }

    @Test
    void departmentCannotApproveWithoutItsNumber() {
        String number = createRegistered("乌鲁木齐雪松软件有限公司");

        RegistrationCaseFixture.APPROVALS.forEach((person, approval) -> {
            Map<String, Object> values = new HashMap<>(approval);
            values.keySet().removeIf(key -> key.endsWith("Number"));
            Assertions.assertThatThrownBy(() -> RegistrationCaseFixture.complete(console, person, number, values))
                    .as(person)
                    .isInstanceOf(EngineException.InvalidInput.class);
        });
    }

    @ParameterizedTest
    @CsvSource({"licenceNumber,乌鲁木齐银杏软件有限公司", "creditCode,乌鲁木齐梧桐软件有限公司"})
    void staffFindACaseByWhatItIssued(String field, String company) {
        String number = createRegistered(company);
        String issued = fieldValue(number, field);

        Page page = console.openAs("registrar");
        page.navigate("cases?q=" + issued);
        assertThat(page.locator(".rows .case-number")).hasText(number);
        InboxService inbox = console.bean(Engine.class).inboxes();
        Assertions.assertThat(inbox.searchCases(RegistrationCaseFixture.actor(console, "bank"), issued))
                .extracting(CaseService.Summary::number)
                .containsExactly(number);
        Assertions.assertThat(inbox.searchCases(RegistrationCaseFixture.actor(console, "land"), issued))
                .isEmpty();
    }

    @Test
    void caseRecordShowsWhatWasIssuedAndNoReceiptShowsTheApplicantTheRiskScore() throws Exception {
        String number = createRegistered("乌鲁木齐青松软件有限公司");
        console.awaitCheckpoint();
        CaseService cases = console.bean(Engine.class).cases();
        Actor founder = RegistrationCaseFixture.actor(console, "founder");

        Assertions.assertThat(disclosed(cases.proofPage(founder, number).receipts()))
                .contains("companyName", "creditCode", "licenceNumber")
                .doesNotContain("applicant", "outputs.riskScore");
        Assertions.assertThat(disclosed(receipts(founder, number)))
                .contains("creditCode")
                .noneMatch(name -> name.endsWith("riskScore"));
        Assertions.assertThat(receipts(founder, number))
                .noneMatch(receipt -> receipt.text().contains("\"riskScore\":"));
        Assertions.assertThat(cases.auditTrail(founder, number).toString()).doesNotContain("riskScore=");
        Assertions.assertThat(disclosed(receipts(RegistrationCaseFixture.actor(console, "auditor"), number)))
                .contains("outputs.riskScore");
    }

    @Test
    void urgentServiceShowsItsOwnTextInsteadOfTheDaysLeft() {
        ModelFiles starter = StarterServiceTemplate.files("flood", "Flood", "city");
        String texts = starter.texts().get("flood_en.properties") + "clock.onTime=Handled within minutes.\n";
        Engine engine = console.bean(Engine.class);
        engine.models()
                .deploy(
                        RegistrationCaseFixture.actor(console, "analyst"),
                        "flood",
                        starter.with(Map.of("flood_en.properties", texts)).resources());
        String number = engine.cases()
                .start(
                        RegistrationCaseFixture.actor(console, "founder"),
                        "flood",
                        Map.of("applicantName", "Ma Lan", "caseTitle", "East gate", "request", "Pumps"),
                        "flood");

        Page page = console.openAs("city", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("case/" + number);

        assertThat(page.locator(".clock-line")).hasText("Handled within minutes.");
        assertThat(page.locator(".clock-why")).not().containsText("promised");
        page.navigate(taskUrl("city", number));
        assertThat(page.locator(".task-summary")).containsText("Handling: Standard");
        screens.screenshot(page, "task-starter");
    }

    private static String createRegistered(String company) {
        String number = RegistrationCaseFixture.submit(console, company);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        return number;
    }

    private static String fieldValue(String number, String name) {
        return console
                .bean(Engine.class)
                .cases()
                .view(RegistrationCaseFixture.actor(console, "founder"), number)
                .fields()
                .stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .flatMap(CaseService.Field::value)
                .orElseThrow();
    }

    private static List<Receipt> receipts(Actor actor, String number) {
        CaseService cases = console.bean(Engine.class).cases();
        return cases.auditTrail(actor, number).stream()
                .map(CaseService.Step::leaf)
                .distinct()
                .map(leaf -> cases.receipt(actor, number, leaf))
                .toList();
    }

    /** Verifies the receipts and returns the names of the values that they disclose. */
    private static List<String> disclosed(List<Receipt> receipts) throws Exception {
        String key = console.bean(LedgerNode.class).verifierKey();
        CaseProofVerifier verifier = new CaseProofVerifier(new ReceiptVerifier(List.of(VerifierKey.parse(key))));
        return receipts.stream()
                .map(receipt -> verifier.verify(receipt.text().getBytes(StandardCharsets.UTF_8)))
                .flatMap(verdict -> ((ReceiptVerdict.Valid) verdict).values().stream())
                .filter(value -> value.opened().isPresent())
                .map(CommittedValue::name)
                .toList();
    }
}
