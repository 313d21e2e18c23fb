package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task beside its case: draft, documents and comments by keyboard, and what the applicant sees of them. */
class PapersIT {

    private static final String NOTE = "住所证明与申请不符";
    private static final String NOTE_FIELD = "textarea[id*=c-registrarNote]";
    private static final byte[] LEASE = "%PDF-1.7 lease".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    static Path data;

    private static Office office;
    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        office = new Office(data);
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @AfterEach
    void goHome() {
        office.leave();
    }

    @Test
    void aClerkDraftsAttachesAndCommentsByKeyboardAndGoesOnAtAnotherMachine() {
        String number = FiledCase.file(office, FiledCase.COMPANY);
        Actor registrar = FiledCase.actor(office, "registrar");
        Tasks tasks = office.part(Engine.class).tasks();
        String address =
                "inbox?task=" + tasks.inbox(registrar, number).getFirst().id();

        Page first = office.person("registrar", "zh-CN", ColorScheme.LIGHT, 1440, 900);
        first.navigate(address);
        Patiently.until(first, () -> first.locator("[data-key=claim]").press("Enter"), first.locator(".form-panel"));
        assertThat(first.locator(".task-beside chancery-diagram .is-token[data-element-id=register]"))
                .isVisible();
        assertThat(first.locator(".task-model")).containsText("登记审核 · 模型 est 第 1 版");
        first.locator(NOTE_FIELD).pressSequentially(NOTE);
        assertThat(first.locator("chancery-draft[data-state=saved]")).containsText("草稿已于");

        first.locator(".form-panel > .primary").press("Enter");
        assertThat(first.locator(".error-summary")).isFocused();
        assertThat(first).hasTitle(Pattern.compile("^错误："));

        attach(first, "lease.pdf", "<script>".getBytes(StandardCharsets.US_ASCII));
        assertThat(first.locator(".documents .notice-problem")).containsText("按文件内容判断");
        attach(first, "示范路88号.pdf", LEASE);
        assertThat(first.locator(".documents .papers a")).hasText("示范路88号.pdf");
        assertThat(first.locator(".task-trail")).containsText("已上传材料");

        first.locator("#internal-status").press("ArrowDown");
        pressNext(first);
        assertThat(first.locator(".internal")).containsText("内部状态：审查中");
        first.locator("#comment-text").pressSequentially(NOTE);
        first.keyboard().press("Tab");
        pressNext(first);
        assertThat(first.locator("#comment-text")).hasValue(NOTE + " @registrar2 ");
        first.locator(".comments > .action").press("Enter");
        assertThat(first.locator(".comments .mention")).hasCount(1);
        gallery.look(first, "papers-task", "zh-CN");
        first.context().close();

        Page second = office.person("registrar", "en", ColorScheme.LIGHT, 1280, 800);
        second.navigate(address);
        assertThat(second.locator(NOTE_FIELD)).hasValue(NOTE);
        assertThat(second.locator("chancery-draft")).containsText("is back");
        assertThat(second.locator("#internal-status")).hasValue("EXAMINING");
        gallery.look(second, "papers-task", "en");

        tasks.release(registrar, address.substring(address.indexOf('=') + 1));
        second.locator("chancery-draft button").press("Enter");
        assertThat(second.locator("chancery-draft[data-state=failed]")).containsText("Take the task first");
        second.context().close();

        theColleagueIsTold();
        theApplicantSeesTheDocumentAndNothingInternal(number);
        Assertions.assertThat(gallery.findings()).isEmpty();
        Assertions.assertThat(office.complaints).isEmpty();
    }

    private void theColleagueIsTold() {
        Page colleague = office.person("registrar2");
        assertThat(colleague.locator(".unread-count")).hasText("1 条未读");
        colleague.locator(".navigation a[href=mentions]").press("Enter");
        assertThat(colleague.locator(".mentions li")).containsText(NOTE);
        gallery.look(colleague, "papers-mentions", "zh-CN");
        colleague.locator(".mentions .link").press("Enter");
        assertThat(colleague.locator(".unread-count")).isHidden();
        colleague.locator(".mentions a").press("Enter");
        assertThat(colleague.locator(".case-papers .comment-text")).containsText(NOTE);
        gallery.look(colleague, "papers-case", "zh-CN");
        colleague.context().close();
    }

    private void theApplicantSeesTheDocumentAndNothingInternal(String number) {
        Page founder = office.person("founder");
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
        Assertions.assertThat(office.person("auditor").request().get(href).status())
                .isEqualTo(403);
    }

    private static void attach(Page page, String name, byte[] content) {
        page.waitForFileChooser(() -> page.locator("#document-file").press("Space"))
                .setFiles(new FilePayload(name, "application/pdf", content));
        pressNext(page);
        assertThat(page.locator("#document-file")).hasValue("");
    }

    private static void pressNext(Page page) {
        page.keyboard().press("Tab");
        page.keyboard().press("Enter");
    }
}
