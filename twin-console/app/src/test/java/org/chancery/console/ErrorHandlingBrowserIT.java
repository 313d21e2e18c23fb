package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that error messages say what happened, whether the user's work was saved, and what to do next. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ErrorHandlingBrowserIT {

    private static final String COMPANY = "乌鲁木齐胡杨软件有限公司";

    @TempDir
    static Path data;

    private static ConsoleFixture console;

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void closePages() {
        console.closePages();
    }

    private static void open(Page clerk, String company) {
        clerk.locator(".task-list a")
                .filter(new Locator.FilterOptions().setHasText(company))
                .click();
        clerk.locator("chancery-form form").waitFor();
    }

    @Test
    void withoutAQuorumTheTaskStaysAsItWas() {
        RegistrationCaseFixture.submit(console, COMPANY + "一");
        Page registrar = console.openAs("registrar");
        open(registrar, COMPANY + "一");
        BusinessRegistrationBrowserIT.claim(registrar);
        FormJsPage form = new FormJsPage(registrar);
        LedgerNode quorum = console.bean(LedgerNode.class);
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        try {
            assertThat(registrar.locator(".status-chip")).hasText("暂停记录");
            // Type only now: a draft in flight would have an unknown outcome, and a saved one would already hold the
            // text.
            form.tick("准予登记").text("registrarNote", "材料齐全");
            form.submit();
            Locator message = registrar.locator(".form-panel .notice-problem");
            assertThat(message).containsText("账本暂时无法写入");
            assertThat(message).containsText("没有任何内容被更改");
        } finally {
            quorum.start("voter-2");
            quorum.start("voter-3");
        }
        assertThat(registrar.locator("textarea[id*=c-registrarNote]")).hasValue("材料齐全");
        form.submitUntil(registrar.locator(".notice-done")); // submits immediately and retries until committed
        assertThat(registrar.locator(".status-chip")).hasText("存证服务正常");
    }

    @Test
    void secondClerkLearnsWhoCompletedTheTask() {
        RegistrationCaseFixture.submit(console, COMPANY + "二");
        Page first = console.openAs("registrar");
        Page second = console.openAs("registrar2");
        open(first, COMPANY + "二");
        open(second, COMPANY + "二");
        BusinessRegistrationBrowserIT.claim(first);
        assertClaimConflict(second); // still shown as free

        new FormJsPage(first).tick("准予登记").submitUntil(first.locator(".notice-done"));
        assertClaimConflict(second);
    }

    /** Tries to claim the task and waits for a new error message. */
    private static void assertClaimConflict(Page late) {
        BrowserRetry.until(
                late,
                late.locator(".holding .primary")::click,
                late.locator(".task-panel .notice-problem:not([data-read])")
                        .filter(new Locator.FilterOptions().setHasText("王敏")));
    }

    @Test
    void wrongCheckDigitIsMarkedAndTheSummaryLeadsToTheField() {
        Page founder = console.openAs("founder");
        founder.navigate("apply/form/est");
        FormJsPage form = new FormJsPage(founder);
        BusinessRegistrationBrowserIT.fillCompany(form, COMPANY + "三");
        BusinessRegistrationBrowserIT.fillPeople(form, "650102199003074517").submit();
        assertThat(founder.locator(".error-summary")).containsText("校验");
        Locator field = founder.locator("input[id*=c-legalRepId]");
        assertThat(founder.locator(".error-summary")).isFocused();
        founder.locator(".error-summary .link").click();
        assertThat(field).isFocused();
        assertThat(field).hasAttribute("aria-invalid", "true");
        assertThat(founder.locator(".fjs-form-field-error")).hasCount(1);

        form.text("legalRepId", "650102199003074516").next();
        BusinessRegistrationBrowserIT.fillRest(form).submitUntil(founder.locator(".confirmation"));
    }

    @Test
    void fiveMegabytesOfTextAreRejectedBesideTheFieldAndNothingIsLost() {
        RegistrationCaseFixture.submit(console, COMPANY + "四");
        Page registrar = console.openAs("registrar");
        open(registrar, COMPANY + "四");
        BusinessRegistrationBrowserIT.claim(registrar);
        FormJsPage form = new FormJsPage(registrar);
        form.tick("准予登记");
        Locator note = registrar.locator("textarea[id*=c-registrarNote]");
        note.evaluate("""
                (area) => {
                  Object.getOwnPropertyDescriptor(HTMLTextAreaElement.prototype, 'value').set.call(area, '字'.repeat(1_750_000));
                  area.dispatchEvent(new Event('input', { bubbles: true }));
                }
                """);
        form.submit();
        assertThat(registrar.locator(".error-summary li")).hasCount(1);
        assertThat(registrar.locator(".error-summary")).containsText("最多");
        assertThat(registrar.locator(".error-summary")).isFocused();
        registrar.locator(".error-summary .link").click();
        assertThat(note).isFocused();

        form.text("registrarNote", "材料齐全").submitUntil(registrar.locator(".notice-done"));
    }

    @Test
    void typedInputSurvivesAReloadAndIsClearedWithItsUser() {
        String typed = "Object.values(sessionStorage).some(kept => kept.includes('" + COMPANY + "'))";
        Page founder = console.openAs("founder");
        founder.navigate("apply/form/est");
        new FormJsPage(founder).text("companyName", COMPANY);
        founder.waitForFunction(typed);
        founder.reload();
        assertThat(founder.locator("input[id*=c-companyName]")).hasValue(COMPANY);
        assertThat(founder.locator("chancery-form > [role=status]")).containsText("已恢复");

        founder.locator(".masthead-right > .bare").click();
        founder.waitForURL("**/login");
        founder.waitForFunction("!" + typed);
    }

    @Test
    void signedOutUserSeesWhatToDoNext() {
        Page founder = console.openAs("founder");
        founder.navigate("apply/form/est");
        FormJsPage form = new FormJsPage(founder);
        form.text("companyName", COMPANY);
        Page other = founder.context().newPage();
        other.navigate("cases");
        other.locator(".masthead-right > .bare").click();
        other.waitForURL("**/login");

        form.submit();
        Locator message = founder.locator(".v-system-error");
        assertThat(message).containsText("您已退出登录");
        assertThat(message).containsText("请点击此处重新登录后继续");
        message.click();
        founder.waitForURL("**/login");
    }
}
