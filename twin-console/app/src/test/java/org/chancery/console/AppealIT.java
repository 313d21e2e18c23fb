package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.Map;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A founder appeals on a phone against a refused registration, whose model has no appeal. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class AppealIT {
    private static ConsoleFixture console;
    private static Engine engine;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
    }

    @AfterEach
    void checkScreens() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
    }

    @AfterAll
    static void close() {
        console.close();
    }

    private static Page openRefusal(String company, String language) {
        String number = RegistrationCaseFixture.submit(console, company);
        RegistrationCaseFixture.complete(
                console,
                "registrar",
                number,
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "住所证明与申请不符"));
        Page page = console.openAs("founder", language, ColorScheme.LIGHT, 390, 800);
        page.navigate("case/" + number);
        return page;
    }

    private AppealService.Appeal appeal(Page page, String language) {
        page.locator(".appeal summary").click();
        page.locator(".appeal form button").click();
        assertThat(page.locator(".appeal .field-error")).isVisible();
        page.locator("#appeal-grounds").fill("租赁合同载明的地址与申请一致");
        screens.check(page, "appeal-form", language);
        page.locator(".appeal form button").click();
        assertThat(page.locator(".appeal-result")).hasAttribute("data-state", "pending");
        assertThat(page.locator(".advice-appeal")).isHidden();
        return find(page.url().replaceAll(".*/case/|\\?.*", ""));
    }

    private static AppealService.Appeal find(String original) {
        return engine.service(AppealService.class)
                .overview(RegistrationCaseFixture.actor(console, "founder"), original)
                .against()
                .orElseThrow();
    }

    private static Page openTask(String clerk, String number) {
        String task = engine.tasks()
                .inbox(RegistrationCaseFixture.actor(console, clerk), number)
                .getFirst()
                .id();
        Page page = console.openAs(clerk, "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("inbox?task=" + task);
        return page;
    }

    @Test
    void upheldAppealLeadsToANewCaseThatItsStaffRecognise() {
        Page applicant = openRefusal("乌鲁木齐胡杨软件有限公司", "en");
        AppealService.Appeal appeal = appeal(applicant, "en");

        Page reviewer = openTask("reviewer", appeal.number());
        assertThat(reviewer.locator(".appeal-origin")).containsText(appeal.original());
        screens.screenshot(reviewer, "appeal-task");
        reviewer.locator(".appeal-origin a").click();
        assertThat(reviewer.locator(".case-outcome")).containsText("住所证明与申请不符");
        assertThat(reviewer.locator(".case-papers")).containsText(RegistrationCaseFixture.FOUNDER_NAME);
        RegistrationCaseFixture.complete(
                console, "reviewer", appeal.number(), Map.of("ruling", "uphold", "ground", "The lease is valid."));

        assertThat(applicant.locator(".appeal-result")).containsText("The appeal was upheld");
        applicant.getByText("Open the new case").waitFor();
        screens.check(applicant, "appeal-upheld", "en");
        applicant.getByText("Open the new case").click();
        assertThat(applicant.locator(".appeal-origin")).containsText("follows an upheld appeal");

        Page registrar = openTask("registrar", find(appeal.original()).newCase().orElseThrow());
        assertThat(registrar.locator(".appeal-origin")).containsText("follows an upheld appeal");
        registrar.locator(".appeal-origin a").click();
        assertThat(registrar.locator(".case-outcome")).containsText("The lease is valid.");
    }

    @Test
    void dismissedAppealNamesTheCourtAndTheApplicantCanApplyAgain() {
        Page applicant = openRefusal("乌鲁木齐沙枣软件有限公司", "zh-CN");
        AppealService.Appeal appeal = appeal(applicant, "zh-CN");
        RegistrationCaseFixture.complete(
                console, "reviewer", appeal.number(), Map.of("ruling", "dismiss", "ground", "租赁合同已经到期"));

        assertThat(applicant.locator(".appeal-result")).containsText("基层人民法院");
        screens.check(applicant, "appeal-dismissed", "zh-CN");
        applicant.getByText("沿用原内容重新申请").click();
        assertThat(applicant.locator(".fjs-form-field-textfield input").first()).hasValue("乌鲁木齐沙枣软件有限公司");
        screens.check(applicant, "apply-again", "zh-CN");
    }
}
