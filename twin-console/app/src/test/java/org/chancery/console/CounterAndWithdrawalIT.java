package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.password.PasswordEncoder;

/** A clerk applies for a business registration at the counter, and its applicant withdraws one. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CounterAndWithdrawalIT {

    private static ConsoleFixture console;
    private static Engine engine;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private final Actor founder = RegistrationCaseFixture.actor(console, "founder");

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        String hash = console.bean(PasswordEncoder.class).encode(ConsoleFixture.PASSWORD);
        engine.accounts().register("other@example.org", "李云杉", hash);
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

    @Test
    void clerkAppliesForACitizenAndHandsOverTheCode() {
        Page clerk = console.openAs("counter");
        identify(clerk, "other@example.org", "陈思远");
        assertThat(clerk.locator(".field-error")).containsText("没有用户名和姓名均相符");
        screens.check(clerk, "counter", "zh-CN");
        identify(clerk, "other@example.org", "李云杉");
        new FormJsPage(clerk).text("companyName", "乌鲁木齐红柳");

        clerk.locator(".navigation a[href=counter]").click();
        identify(clerk, "founder", "陈思远");
        assertThat(clerk.locator(".notice-title")).hasText("您正在为陈思远代办申请");
        FormJsPage form = new FormJsPage(clerk);
        assertThat(clerk.locator("input[id$='-companyName']")).isEmpty();
        BusinessRegistrationBrowserIT.fillCompany(form, "乌鲁木齐云杉软件有限公司");
        BusinessRegistrationBrowserIT.fillPeople(form, "650102199003074516");
        assertThat(clerk.locator(".wizard")).not().containsText("650102199003074516"); // the clerk must see the card
        BusinessRegistrationBrowserIT.fillRest(
                form.text("agentId", "650102199003074516").next());
        form.submitUntil(clerk.locator(".confirmation"));

        String number = clerk.locator(".confirmation .case-number").textContent();
        assertThat(clerk.locator(".tracking-code"))
                .hasText(engine.service(PublicCaseService.class)
                        .findTrackingCode(founder, number)
                        .orElseThrow());
        assertThat(clerk.locator(".counter-filing")).hasText("由丁悦在窗口代陈思远提交。");
        screens.check(clerk, "counter-confirmation", "zh-CN");

        Page applicant = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        applicant.navigate("case/" + number + "?tab=history");
        assertThat(applicant.locator(".counter-filing"))
                .hasText("Submitted at the counter by Ding Yue on behalf of Chen Siyuan.");
        Locator first = applicant.locator(".trail > ol > li").first();
        assertThat(first.locator(".trail-who")).containsText("Ding Yue");
        assertThat(first).containsText("at the counter on behalf of Chen Siyuan");
        withdrawAndAwaitCertificate(number, applicant);
    }

    @Test
    void onlyCounterStaffReachTheCounter() {
        Page clerk = console.openAs("counter", "en", ColorScheme.LIGHT, 1280, 800);
        clerk.navigate("apply/form/est?for=" + founder.personId()); // without identifying them
        assertThat(clerk.locator("#service")).hasValue("est");
        clerk.locator("#no-account summary").click();
        assertThat(clerk.locator("#no-account")).containsText("/register");
        screens.check(clerk, "counter", "en");

        Page registrar = console.openAs("registrar");
        assertThat(registrar.locator(".navigation a[href=inbox]")).isVisible();
        assertThat(registrar.locator(".navigation a[href=counter]")).hasCount(0);
        for (String path : new String[] {"counter", "apply/form/est", "apply/form/est?for=" + founder.personId()}) {
            registrar.navigate(path);
            assertThat(registrar.locator("main")).containsText("只有窗口工作人员");
        }
    }

    @Test
    void applicantWithdrawsAfterConfirming() {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        Page page = console.openAs("founder", "en", ColorScheme.LIGHT, 390, 844);
        page.navigate("case/" + number);
        page.locator("#withdraw summary").click();
        page.locator("#withdraw-keep").click();
        assertThat(page.locator("#withdraw-confirm")).isHidden();
        page.locator("#withdraw summary").click();
        screens.check(page, "withdraw", "en");
        page.locator("#withdraw-confirm").click();

        assertThat(page.locator(".case-outcome h2")).hasText("Withdrawn");
        assertThat(page.locator(".case-outcome h2")).isInViewport();
        assertThat(page.locator("#withdraw")).isHidden();
        assertThat(page.locator(".clock")).isHidden();
        screens.check(page, "withdrawn", "en");
        assertThat(engine.tasks().inbox(RegistrationCaseFixture.actor(console, "registrar"), number))
                .isEmpty();
    }

    @Test
    void withdrawalIsNoLongerOfferedOnceTheCompanyIsRegistered() {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐沙枣软件有限公司");
        Page page = console.openAs("founder");
        page.navigate("case/" + number);
        page.locator("#withdraw summary").click();
        screens.check(page, "withdraw", "zh-CN");

        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));

        assertThat(page.locator("#withdraw")).isHidden();
    }

    private static void identify(Page clerk, String username, String name) {
        clerk.locator("#service").selectOption("est");
        clerk.locator("#username").fill(username);
        clerk.locator("#name").fill(name);
        clerk.locator("#name").press("Enter");
    }

    private void withdrawAndAwaitCertificate(String number, Page applicant) {
        applicant.locator("#withdraw summary").click();
        applicant.locator("#withdraw-confirm").click();
        assertThat(applicant.locator(".trail")).containsText("Withdrew the application");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(
                                engine.certifications().get(founder, number).state())
                        .isEqualTo(CaseCertificationService.State.CERTIFIED));
    }
}
