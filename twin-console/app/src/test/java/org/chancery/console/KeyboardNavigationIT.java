package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.file.Path;
import java.util.List;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs a day's registry work using only {@link KeyboardDriver}. The page is otherwise only read, except that one
 * file is passed to a file chooser opened by a key.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.ACCESSIBILITY)
class KeyboardNavigationIT {

    private static final String NOTE = "The lease is attached.";
    private static final String NOTE_FIELD = "textarea[id*=c-registrarNote]";
    private static final String GRANT = "input[type=radio][id*=c-registrarDecision] >> nth=0";

    private Page page;
    private KeyboardDriver keys;

    @Test
    void clerkAndHerSupervisorNeedNoMouse(@TempDir Path data) {
        try (ConsoleFixture console = new ConsoleFixture(data)) {
            List.of(RegistrationCaseFixture.COMPANY, "乌鲁木齐云杉软件有限公司", "乌鲁木齐红柳软件有限公司")
                    .forEach(company -> RegistrationCaseFixture.submit(console, company));
            page = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
            keys = new KeyboardDriver(page);
            page.onFileChooser(chooser -> {}); // register early: a key press can outrun the subscription
            page.navigate("login");
            logIn("registrar", ".task-list");
            claimNextTask();
            saveAndRestoreDraft();
            attachDocument();
            completeTask();
            claimAndReleaseTask();
            logOut();

            logIn("supervisor", ".screen h1");
            page.keyboard().press("Alt+Shift+Digit1");
            page.locator(".task-list").waitFor();
            reassignAll();
            appointSubstitute();

            UserTaskService tasks = console.bean(Engine.class).tasks();
            String colleague =
                    RegistrationCaseFixture.actor(console, "registrar2").personId();
            assertThat(tasks.inbox(RegistrationCaseFixture.actor(console, "registrar2")))
                    .hasSize(2)
                    .allSatisfy(task -> assertThat(task.assignee()).contains(colleague));
            assertThat(console.browserErrors).isEmpty();
        }
    }

    private void logIn(String name, String startPage) {
        assertThat(page.locator("input[name=username]")).isFocused();
        page.keyboard().type(name);
        page.keyboard().press("Tab");
        page.keyboard().type(ConsoleFixture.PASSWORD);
        page.keyboard().press("Enter");
        page.locator(".navigation").waitFor();
        awaitPage(startPage);
    }

    private void awaitPage(String shown) {
        page.locator(shown).waitFor();
        page.waitForFunction("() => performance.getEntriesByType('resource').some(({ name }) => /keys.js/.test(name))");
        keys.tabTo(".skip").enter(".skip", ".screen:focus");
    }

    private void claimNextTask() {
        keys.enter("#inbox-next", "#inbox-why");
        assertThat(page.locator("#inbox-why")).isFocused();
        assertThat(page.locator(".task-subject")).hasText(RegistrationCaseFixture.COMPANY);
    }

    private void saveAndRestoreDraft() {
        page.locator(NOTE_FIELD).waitFor();
        keys.press("Control+Alt+f").tabTo(NOTE_FIELD).type(NOTE);
        keys.enter("chancery-draft button", "chancery-draft[data-state=saved]");
        page.evaluate("sessionStorage.clear()"); // otherwise the tab would restore input that the server never saved
        page.reload();
        awaitPage(NOTE_FIELD);
        assertThat(page.locator(NOTE_FIELD)).hasValue(NOTE);
        assertThat(page.locator("chancery-draft")).containsText("has been restored");
    }

    private void attachDocument() {
        keys.press("Control+Alt+p").tabTo("#document-file");
        page.waitForFileChooser(() -> page.keyboard().press("Space"))
                .setFiles(new FilePayload("lease.pdf", "application/pdf", "%PDF-1.7 lease".getBytes(US_ASCII)));
        keys.enter("chancery-upload button", ".documents .papers a:text('lease.pdf')");
    }

    /** Omits the decision at first, and follows the error summary to that field. */
    private void completeTask() {
        submitForm();
        assertThat(page.locator(".error-summary")).isFocused();
        keys.assertFocusVisible().tabTo(".error-summary .link").press("Enter");
        assertThat(page.locator(GRANT)).isFocused();
        keys.press("Space");
        BrowserRetry.until(page, this::submitForm, page.locator(".inbox-said .notice-done"));
        keys.assertFocusVisible();
    }

    private void submitForm() {
        keys.press("Control+Alt+f").tabTo(".form-panel > .primary");
        page.keyboard().press("Enter");
    }

    private void claimAndReleaseTask() {
        keys.press("Control+Alt+l").press("ArrowDown").press("Enter");
        page.locator("[data-key=claim]").waitFor();
        BrowserRetry.until(page, () -> page.keyboard().press("Control+Alt+c"), page.locator(".form-panel"));
        assertThat(page.locator(".task-panel :focus")).hasCount(1);
        keys.enter(".holding .plain", "[data-key=claim]");
        assertThat(page.locator(".task-panel :focus")).hasCount(1);
    }

    private void logOut() {
        page.keyboard().press("Alt+Shift+Digit2");
        assertThat(page.locator("h1:text-is('Cases')")).isFocused();
        page.reload();
        page.locator(".rows").waitFor();
        keys.tabTo("button:text-is('Sign out')");
        page.keyboard().press("Enter");
    }

    private void reassignAll() {
        keys.press("Control+Shift+F").enter("#list-GROUPS", "#list-GROUPS[aria-current]");
        keys.press("Control+Alt+l").moveFocusTo("#pick-all", "Shift+Tab").press("Space");
        assertThat(page.locator(".bulk-bar label")).hasText("2 of 2 selected");
        keys.enter("#bulk-reassign", "#bulk-to").tabTo("#bulk-to").type("Li");
        keys.enter("#bulk-go", "#bulk-result:has-text('2 done, 0 refused')");
        page.keyboard().press("Escape");
        assertThat(page.locator(".bulk-bar label")).hasText("Select all 2 that match");
        assertThat(page.locator(".inbox :focus:not(:disabled)")).hasCount(1);
        keys.assertFocusVisible();
    }

    private void appointSubstitute() {
        page.keyboard().press("Alt+Shift+Digit2");
        assertThat(page.locator("h1:text-is('Cases')")).isFocused();
        keys.moveFocusTo(".navigation a[href=substitutions]", "Shift+Tab").press("Enter");
        assertThat(page.locator(".duties h1")).isFocused();
        keys.tabTo("#cover-absent").type("Wang").tabTo("#cover-deputy").type("Li");
        keys.tabTo("#cover-until");
        keys.enter(".entry-form .primary", ".notice-done");
        assertThat(page.locator("tbody tr")).containsText("Wang MinLi Ming");
    }
}
