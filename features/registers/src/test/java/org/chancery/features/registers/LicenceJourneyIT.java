package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer gets a verified business licence on a phone, acting as the founder and as the registrar. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class LicenceJourneyIT {

    private static final int MAX_INTERACTIONS = 40;
    private static final String IDENTITY_NUMBER = "650102199003074516";

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path data) {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "en, false, 乌鲁木齐云杉软件有限公司, Software development, Grant, Valid",
        "zh-CN, false, 乌鲁木齐红柳软件有限公司, 软件开发, 准予登记, 当前有效",
        "en, true, 乌鲁木齐白桦软件有限公司, Software development, Grant, Valid"
    })
    void licenceIsObtainedWithoutExampleData(
            String language, boolean keyboardOnly, String company, String scope, String grant, String valid) {
        Page page = console.openAnonymous(language, ColorScheme.LIGHT, 390, 844);
        User user = new User(page, keyboardOnly);
        page.navigate("");

        user.press(".services a[href='services/est']").press("a.start").press(".personas [value=founder]");
        user.type("companyName", company)
                .chooseFirst("companyType")
                .type("registeredCapital", "1000000")
                .next();
        user.tick(page.getByLabel(scope)).next();
        user.chooseFirst("division")
                .type("address", "示范路88号")
                .attach("premisesProof")
                .next();
        assertThat(page.locator("input[id*=c-legalRepId]")).hasValue(IDENTITY_NUMBER);
        assertThat(page.locator(".known-facts")).containsText(IDENTITY_NUMBER);
        user.type("agentPhone", "13800138000").next();
        user.type("shareholderShare", "100").next();
        user.tick(page.locator("input[id*=c-taxpayerClass]").first())
                .type("staffExpected", "3")
                .chooseFirst("bankChoice")
                .next();
        user.attach("articles").next();
        user.press(".wizard > .primary");
        String number = page.locator(".confirmation .case-number").textContent();

        user.switchTo("registrar")
                .press(".task-list a:has-text('" + company + "')")
                .press("[data-key=claim]");
        user.tick(page.locator(".form-panel").getByLabel(grant)).press(".form-panel > .primary");
        page.locator(".notice-done").waitFor();

        user.switchTo("founder").press("a[href='case/" + number + "']").press(".issued-list a[href*='check/document']");
        assertThat(page.locator(".notice")).containsText(valid);
        assertThat(page.locator(".facts")).containsText(company);
        assertThat(user.interactions).isLessThanOrEqualTo(MAX_INTERACTIONS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void tourLeadsToTheLicenceWithExampleData(String language) {
        Page page = console.openAnonymous(language, ColorScheme.LIGHT, 390, 844);
        page.navigate("cases"); // as the portal's link does
        page.locator("#start-tour button").click();
        page.locator("#fill-example").click();
        page.locator(".answers section").first().waitFor();
        screens.screenshot(page, "tour-1-" + language);
        page.locator(".wizard > .primary").click();

        assertThat(page.locator(".confirmation h1")).isInViewport();
        page.locator(".tour [value=registrar]").click();
        page.locator("[data-key=claim]").click();
        page.locator("#fill-example").click();
        assertThat(page.locator(".form-panel input:checked")).hasCount(1);
        screens.screenshot(page, "tour-2-" + language);
        page.locator(".form-panel > .primary").click();

        page.locator(".tour [value=founder]").click();
        assertThat(page.locator(".issued-title")).isVisible();
        assertThat(page.locator(".tour-step")).hasText(Pattern.compile("4.*4"));
        screens.screenshot(page, "tour-4-" + language);
        if (language.equals("zh-CN")) { // the example company has only a Chinese name
            screens.check(page, "tour", language);
        }

        page.locator("#end-tour").click();
        assertThat(page.locator(".tour")).isHidden();
        page.reload();
        assertThat(page.locator(".issued-title")).isVisible();
        assertThat(page.locator(".tour")).hasCount(0);
    }

    /** Counts each tap and each field typed into. With the keyboard, it reaches every control by Tab. */
    private static final class User {

        private static final int MAX_TABS = 120;

        private final Page page;
        private final boolean keyboardOnly;
        private int interactions;

        User(Page page, boolean keyboardOnly) {
            this.page = page;
            this.keyboardOnly = keyboardOnly;
        }

        User press(String selector) {
            return activate(page.locator(selector).first(), "Enter");
        }

        User tick(Locator input) {
            return activate(input, "Space");
        }

        User type(String key, String text) {
            activate(page.locator("input:not([type=checkbox])[id*=c-" + key + "]"), "End");
            page.keyboard().insertText(text);
            return this;
        }

        User attach(String key) {
            interactions++;
            page.locator("input[id*=c-" + key + "]")
                    .setInputFiles(new FilePayload(
                            key + ".pdf", "application/pdf", "%PDF-1.7".getBytes(StandardCharsets.UTF_8)));
            return this;
        }

        User chooseFirst(String key) {
            if (keyboardOnly) {
                tabTo(page.locator("input[id*=c-" + key + "]"));
                // form-js listens to keys only once it has drawn the list, which is also when it sets this style.
                page.locator(".fjs-dropdownlist[style*=smooth]").waitFor();
                return activate(page.locator("input[id*=c-" + key + "]"), "Enter");
            }
            return press(".fjs-input-group:has([id*=c-" + key + "])").press(".fjs-dropdownlist-item");
        }

        void next() {
            String step = page.locator(".step-head .caption").textContent();
            press(".wizard > .primary");
            assertThat(page.locator(".step-head .caption")).not().hasText(step);
        }

        User switchTo(String persona) {
            return press(".persona-switch summary").press(".personas [value=" + persona + "]");
        }

        private User activate(Locator control, String key) {
            interactions++;
            if (!keyboardOnly) {
                control.click();
                return this;
            }
            tabTo(control);
            page.keyboard().press(key);
            return this;
        }

        private void tabTo(Locator control) {
            control.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
            for (int tabs = 0; !(boolean) control.evaluate("control => control.matches(':focus')"); tabs++) {
                assertThat(tabs).as("presses of Tab to reach " + control).isLessThan(MAX_TABS);
                page.keyboard().press("Tab");
            }
        }
    }
}
