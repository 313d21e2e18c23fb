package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a task's draft, documents and comments by keyboard, and their visibility to the applicant. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CaseDocumentsBrowserIT {

    private static final String NOTE = "住所证明与申请不符";
    private static final String NOTE_FIELD = "textarea[id*=c-registrarNote]";
    private static final byte[] LEASE = "%PDF-1.7 lease".getBytes(StandardCharsets.US_ASCII);

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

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

    @Test
    void collapsedSubprocessOpensByMouseAndKeyboard() {
        String number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        Page page = console.openAs("registrar", "en", ColorScheme.LIGHT, 1440, 900);
        page.navigate("case/" + number + "?tab=diagram");
        Locator open = page.getByTitle("Open “Check identities and particulars”");
        Locator inside = page.locator(".is-passed[data-element-id=checkName]");
        Locator back = page.locator(".bjs-breadcrumbs a");
        page.getByLabel("Show the whole diagram").click();
        assertThat(open).isVisible();
        ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
        screens.check(page, "case-collapsed", "en");
        open.click();
        assertThat(inside).isInViewport();
        screens.check(page, "case-subprocess", "en");
        back.click();
        assertThat(page.locator(".is-token[data-element-id=register]")).isInViewport();

        assertThat(open).isFocused();
        page.keyboard().press("Enter");
        assertThat(inside).isInViewport();
        assertThat(back).isFocused();
        page.keyboard().press("Enter");
        assertThat(inside).isHidden();
        page.keyboard().press("Tab");
        assertThat(page.locator(".djs-shape[data-element-id=confirm]")).isInViewport();
        Assertions.assertThat(screens.findings()).isEmpty();
    }

    @Test
    void clerkDraftsAttachesAndCommentsByKeyboardAndContinuesAtAnotherMachine() {
        String number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        Actor registrar = RegistrationCaseFixture.actor(console, "registrar");
        UserTaskService tasks = console.bean(Engine.class).tasks();
        String address =
                "inbox?task=" + tasks.inbox(registrar, number).getFirst().id();

        Page first = console.openAs("registrar", "zh-CN", ColorScheme.LIGHT, 1440, 900);
        first.navigate(address);
        BrowserRetry.until(first, () -> first.locator("[data-key=claim]").press("Enter"), first.locator(".form-panel"));
        ConsoleFixture.openTab(first, "diagram");
        assertThat(first.locator(".task-beside chancery-diagram .is-token[data-element-id=register]"))
                .isVisible();
        assertThat(first.locator(".task-model")).containsText("登记审核 · 模型 est 第 1 版");
        first.locator(NOTE_FIELD).pressSequentially(NOTE);
        first.locator("chancery-draft[data-state=saved]").waitFor(); // autosave retries on its own
        assertThat(first.locator("chancery-draft")).containsText("草稿已于");

        first.locator(".form-panel > .primary").press("Enter");
        assertThat(first.locator(".error-summary")).isFocused();
        assertThat(first).hasTitle(Pattern.compile("^错误："));

        ConsoleFixture.openTab(first, "documents");
        byte[] script = "<script>".getBytes(StandardCharsets.US_ASCII);
        BrowserRetry.until(
                first,
                () -> attach(first, "lease.pdf", script),
                first.locator(".documents .notice-problem").getByText("按文件内容判断"));
        first.locator(".documents [value=legalRepName]").press("Space");
        BrowserRetry.until(first, () -> attach(first, "示范路88号.pdf", LEASE), first.locator(".documents .papers a"));
        assertThat(first.locator(".documents .papers li")).containsText("一并删除：申请人 · 法定代表人");
        assertThat(first.locator(".documents [value=legalRepName]")).not().isChecked();
        assertThat(first.locator(".documents .papers a")).hasText("示范路88号.pdf");
        assertThat(first.locator(".task-trail"))
                .containsText(Pattern.compile("\\d:\\d\\d\\s*王敏，[^:]*已上传材料\\s*第 \\d+ 条存证记录"));
        String link = first.locator(".task-beside .documents .papers a").getAttribute("href");
        Assertions.assertThat(first.request().get(link).body()).isEqualTo(LEASE);

        ConsoleFixture.openTab(first, "comments");
        first.locator("#internal-status").press("ArrowDown");
        BrowserRetry.until(
                first,
                () -> pressAfter(first, "#internal-status"),
                first.locator(".internal").getByText("内部状态：审查中"));
        first.locator("#comment-text").pressSequentially(NOTE);
        first.keyboard().press("Tab");
        assertThat(first.locator("#comment-mention")).isFocused();
        pressAfter(first, "#comment-mention");
        assertThat(first.locator("#comment-text")).hasValue(NOTE + " @registrar2 ");
        first.locator(".comments summary").press("Enter");
        first.locator(".comments [value=agentName]").press("Space");
        BrowserRetry.until(
                first, () -> first.locator(".comments > .action").press("Enter"), first.locator(".comments .mention"));
        assertThat(first.locator(".comments .mention")).hasCount(1);
        screens.check(first, "papers-task", "zh-CN");
        first.context().close();

        Page second = console.openAs("registrar", "en", ColorScheme.LIGHT, 1280, 800);
        second.navigate(address);
        assertThat(second.locator(NOTE_FIELD)).hasValue(NOTE);
        assertThat(second.locator("chancery-draft")).containsText("has been restored");
        assertThat(second.locator("#internal-status")).hasValue("EXAMINING");
        screens.check(second, "papers-task", "en");

        RETRY.run(() -> tasks.release(registrar, address.substring(address.indexOf('=') + 1)));
        second.locator("chancery-draft button").press("Enter");
        assertThat(second.locator("chancery-draft[data-state=failed]")).containsText("Claim the task first");
        second.context().close();

        checkColleagueIsNotified();
        checkApplicantSeesNoInternalData(number);
        checkErasurePreview(number);
        Assertions.assertThat(screens.findings()).isEmpty();
        Assertions.assertThat(console.browserErrors).isEmpty();
    }

    private void checkColleagueIsNotified() {
        Page colleague = console.openAs("registrar2");
        assertThat(colleague.locator(".unread-count")).hasText("1 条未读");
        colleague.locator(".navigation a[href=mentions]").press("Enter");
        assertThat(colleague.locator(".mentions li")).containsText(NOTE);
        screens.check(colleague, "papers-mentions", "zh-CN");
        BrowserRetry.until(
                colleague, () -> colleague.locator(".mentions .link").press("Enter"), colleague.getByText("已标为已读"));
        assertThat(colleague.locator(".unread-count")).isHidden();
        colleague.locator(".mentions a").press("Enter");
        assertThat(colleague.locator(".case-papers .comment-text")).containsText(NOTE);
        screens.check(colleague, "papers-case", "zh-CN");
        colleague.context().close();
    }

    private void checkApplicantSeesNoInternalData(String number) {
        Page founder = console.openAs("founder");
        founder.navigate("case/" + number);
        String href = founder.locator(".documents .papers a").getAttribute("href");
        Assertions.assertThat(founder.content()).doesNotContain(NOTE, "审查中", "内部");

        APIResponse file = founder.request().get(href);
        Assertions.assertThat(file.body()).isEqualTo(LEASE);
        Assertions.assertThat(file.headers())
                .containsEntry("content-type", "application/pdf")
                .containsEntry("x-content-type-options", "nosniff")
                .containsEntry("cache-control", "no-store");
        Assertions.assertThat(file.headers().get("content-security-policy")).startsWith("default-src 'none'");
        Assertions.assertThat(console.openAs("auditor").request().get(href).status())
                .isEqualTo(403);
    }

    private void checkErasurePreview(String number) {
        Page officer = console.openAs("officer", "en", ColorScheme.LIGHT, 1280, 800);
        officer.navigate("erasures?case=" + number);
        Locator persons = officer.locator(".erasure-persons tr");
        checkLegalHold(officer, persons.locator(".action").first());
        Locator affected = officer.locator(".papers-at-stake");
        for (var subject : List.of(Map.entry("agent", "Comment"), Map.entry("legal representative", "Document"))) {
            persons.filter(new Locator.FilterOptions().setHasText("Name of the " + subject.getKey()))
                    .locator(".action")
                    .press("Enter");
            assertThat(affected.locator("li")).containsText(subject.getValue() + " in " + number);
            assertThat(affected).containsText("this person: 1. Kept: 1.");
        }
        screens.check(officer, "papers-erasure", "en");
        Locator toConfirm = officer.locator(".erasure-decision .papers-at-stake li");
        BrowserRetry.until(
                officer, () -> officer.locator(".erasure-persons .primary").press("Enter"), toConfirm);
        assertThat(toConfirm).containsText("Document in " + number);
    }

    private void checkLegalHold(Page officer, Locator requestErasure) {
        Locator hold = officer.locator(".legal-hold");
        hold.locator("select").selectOption("INVESTIGATION");
        hold.locator(".action").press("Enter");
        assertThat(hold).containsText("Reason: Investigation.");
        assertThat(hold.locator(".action")).isFocused();
        requestErasure.press("Enter");
        assertThat(officer.locator(".erasure-persons")).containsText("is under a legal hold, so");
        assertThat(officer.locator(".erasure-persons .primary")).hasCount(0);
        hold.locator(".action").press("Enter");
        assertThat(hold.getByText("Keep the hold")).isFocused();
        screens.check(officer, "legal-hold", "en");
        hold.locator(".primary").press("Enter");
        assertThat(hold.locator(".action")).hasText(new String[] {"Place a legal hold"});
    }

    private static void attach(Page page, String name, byte[] content) {
        page.waitForFileChooser(() -> page.locator("#document-file").press("Space"))
                .setFiles(new FilePayload(name, "application/pdf", content));
        pressAfter(page, "#document-file");
        assertThat(page.locator("#document-file")).hasValue("");
    }

    private static void pressAfter(Page page, String field) {
        page.locator(field).press("Tab");
        page.keyboard().press("Enter");
    }
}
