package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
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

/** Tests where each role starts, and the menu and service lists of an office with 30 services. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class StartPagesIT {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));
    private static final int SERVICES = 30;
    private static final int REGISTRATION_SERVICES = 3;

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        Engine engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        Actor analyst = RegistrationCaseFixture.actor(console, "analyst");
        for (int i = 1; i <= SERVICES - REGISTRATION_SERVICES; i++) {
            String key = "permit" + i;
            String title = "Permit %02d".formatted(SERVICES - i); // not in the order of the keys
            RETRY.run(() -> engine.models()
                    .deploy(
                            analyst,
                            key,
                            StarterServiceTemplate.files(key, title, "amr").resources()));
        }
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void closePages() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static Page openAs(String person) {
        return console.openAs(person, "en", ColorScheme.LIGHT, 1280, 800);
    }

    @ParameterizedTest
    @CsvSource({
        "founder,My applications",
        "registrar,Inbox",
        "supervisor,Deadlines",
        "operator,Incidents",
        "analyst,Workbench",
        "officer,Erasures",
        "auditor,Audit",
        "admin,Overview"
    })
    void eachRoleStartsOnItsOwnPage(String person, String page) {
        assertThat(openAs(person).locator(".navigation [aria-current=page]")).hasText(page);
    }

    @Test
    void administratorSeesHealthAndWhatAwaitsTheirApproval() {
        Page page = openAs("admin2");
        assertThat(page.locator("#health .notice-title")).hasText("The system is healthy");
        assertThat(page.locator("#waiting")).containsText("Nothing is waiting for you");

        RETRY.run(() -> console.bean(Engine.class)
                .accounts()
                .assign(
                        RegistrationCaseFixture.actor(console, "admin"),
                        RegistrationCaseFixture.actor(console, "fund").personId(),
                        new UserAccount.Access("office", Set.of(Actor.Role.ADMINISTRATOR), Set.of(), "")));

        assertThat(page.locator("#waiting a")).hasText(Pattern.compile("Account changes to approve\\s*1"));
        screens.check(page, "overview", "en");
        page.locator("#waiting a").click();
        assertThat(page.locator(".notice-note")).containsText("Wu Xia");
        assertThat(openAs("admin").locator("#waiting")).containsText("Nothing is waiting for you");
    }

    @Test
    void verifyPageKeepsTheMenuOfASignedInUser() {
        Page page = openAs("registrar");
        page.locator(".navigation a[href=verify]").click();
        assertThat(page.locator(".drop")).isVisible();
        assertThat(page.locator(".navigation [aria-current=page]")).hasText("Verify a receipt");

        page.navigate("cases");
        page.navigate("verify#code");
        assertThat(page.locator(".drop")).isVisible();
        assertThat(page.locator(".navigation")).isVisible();
        assertThat(page).hasURL(console.address() + "verify#code"); // a QR code's content is in the fragment
        screens.screenshot(page, "verify-signed-in");
    }

    @ParameterizedTest
    @CsvSource({
        "analyst,workbench,#change-service option:not([value='']),1",
        "analyst,in-force,#in-force-service option,1",
        "registrar,substitutions,.ticks label,0"
    })
    void servicesAreListedByTitle(String person, String path, String selector, int appealProcesses) {
        Page page = openAs(person);
        page.navigate(path);

        assertThat(page.locator(selector)).hasCount(SERVICES + appealProcesses);
        List<String> titles = page.locator(selector).allTextContents();
        assertThat(titles).isSorted();
        screens.screenshot(page, "thirty-" + path);
    }

    @Test
    void chosenModelIsShownWithoutScrollingPastTheList() {
        Page page = openAs("analyst");
        page.navigate("models");
        assertThat(page.locator("chancery-diagram")).isAttached();
        assertThat(page.locator("chancery-diagram")).not().isInViewport();

        page.locator(".rows a").first().click();

        assertThat(page.locator("chancery-diagram")).isInViewport();
    }
}
