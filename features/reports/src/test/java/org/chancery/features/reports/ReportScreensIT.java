package org.chancery.features.reports;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.processes.ShippedPacks;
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

/** Tests the report screens, and the main layout's keyboard shortcuts and large text mode. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ReportScreensIT {

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** Version 2 of business registration gives the registrar a 1 ms target, which is always missed. */
    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        Engine engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        ServiceBundle est = console.bean(EngineConfig.class).services().stream()
                .filter(bundle -> bundle.resources().containsKey("est.bpmn"))
                .findFirst()
                .orElseThrow();
        Map<String, byte[]> files = new HashMap<>(est.resources());
        String shortened =
                new String(files.get("est.bpmn"), StandardCharsets.UTF_8).replace("\"PT8H\"", "\"PT0.001S\"");
        files.put("est.bpmn", shortened.getBytes(StandardCharsets.UTF_8));
        engine.models().deploy(RegistrationCaseFixture.actor(console, "analyst"), est.name(), files);
        engine.models()
                .deploy(
                        RegistrationCaseFixture.actor(console, "analyst"),
                        "land",
                        ShippedPacks.files("land-register").resources());
        engine.models() // comes first by key and by title
                .deploy(
                        RegistrationCaseFixture.actor(console, "analyst"),
                        "abatement",
                        StarterServiceTemplate.files("abatement", "Abatement", "tax")
                                .resources());
        RegistrationCaseFixture.createRejectedByBank(console);
        RegistrationCaseFixture.createRefused(console);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        console.closePages();
        List<String> browserErrors = List.copyOf(console.browserErrors);
        console.browserErrors.clear();
        assertThat(screens.findings()).isEmpty();
        assertThat(browserErrors).isEmpty();
    }

    @Test
    void analystSeesWhichStepIsOverItsTarget() throws IOException {
        Page page = console.openAs("analyst");
        page.navigate("heatmap?service=est");
        assertThat(shape(page, "register")).hasClass(Pattern.compile("tone-over"));
        assertThat(shape(page, "bank")).hasClass(Pattern.compile("tone-within"));
        assertThat(page.locator("tbody tr").first()).containsText(Pattern.compile("登记审核\\s*超出目标\\s*1 毫秒"));
        screens.check(page, "heatmap", "zh-CN");

        Download file = page.waitForDownload(() -> page.locator("a[download]").click());
        assertThat(Files.readString(file.path()))
                .startsWith("\uFEFF\"service\",")
                .contains(",\"register\",\"登记审核\",\"OVER\",0.001,2,2,0,0,0,0,");

        page.locator("[data-choice=show] a").nth(1).press("Enter");
        assertThat(notes(page, "register")).hasText("2");
        assertThat(page.locator("[data-choice=show] a").nth(1)).isFocused();
        page.locator("[data-choice=model] a").last().click();
        assertThat(page.locator(".empty")).containsText("没有完成的环节");

        page.navigate("statistics?window=1h");
        assertThat(page.locator("#closed .tile-amount").first()).hasText("1");
        screens.check(page, "figures", "zh-CN");
    }

    @Test
    void operatorSeesWhereCasesWait() {
        Page page = console.openAs("operator", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("heatmap?service=est");
        assertThat(notes(page, "bankRemedy")).hasText("1");
        assertThat(page.locator("[data-step=bankRemedy] td").nth(1)).hasText("1");
        assertThat(page.locator(".navigation [aria-current]")).hasText("Heatmap");
        screens.check(page, "heatmap-now", "en");

        Locator service = page.locator("[data-choice=service] select");
        assertThat(service).hasValue("est");
        assertThat(service.locator("option").allInnerTexts())
                .hasSizeGreaterThan(5)
                .isSorted();
        service.selectOption("land-mortgage");
        assertThat(page).hasURL(Pattern.compile("service=land-mortgage"));
        assertThat(page.locator("[data-step=bankRemedy]")).hasCount(0);
        assertThat(service).isFocused();
    }

    @Test
    void supervisorHasTheirDepartmentsFiguresAndAClerkNone() {
        Page page = console.openAs("supervisor", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("heatmap");
        assertThat(page.locator("[data-choice=service] select")).hasValue("est");
        assertThat(page.locator("[data-step]")).hasCount(2);
        page.navigate("statistics");
        assertThat(page.locator("#open .tile-amount")).hasText(new String[] {"1", "0", "0", "0", "0"});
        screens.check(page, "figures", "en");
        assertThat(page.request().get("exports/open.csv").text()).containsPattern("\"est\",\"[^\"]+\",1,0,0,0,0\r\n");
        assertThat(page.request().get("exports/closed.csv").text()).containsPattern("\"est\",(\"[^\"]+\",){2}1,0,0,");
        page.locator("#closed .tiles a").click();
        assertThat(page.locator(".screen a[aria-current=page]")).hasAttribute("href", "deadlines?list=closed-late");

        assertThat(console.openAs("tax").request().get("exports/open.csv").status())
                .isEqualTo(403);
    }

    @Test
    void keysLeadAroundAndTheirHelpGivesTheFocusBack() {
        Page page = console.openAs("auditor");
        Locator help = page.locator("#key-help");
        Locator button = page.locator(".keys-button");
        button.press("Enter");
        assertThat(help).isVisible();
        screens.check(page, "keys", "zh-CN");
        page.keyboard().press("Escape");
        assertThat(help).isHidden();

        page.keyboard().press("Alt+k");
        Locator search = page.locator("[data-key=search] input");
        assertThat(search).isFocused();
        page.keyboard().type("?");
        assertThat(search).hasValue("?");
        assertThat(help).isHidden();

        Locator reportsLink = page.locator(".navigation a[href=statistics]");
        page.keyboard().press(reportsLink.getAttribute("aria-keyshortcuts").replaceAll("\\d", "Digit$0"));
        page.locator("#closed").waitFor();
        page.keyboard().press("Control+Alt+l");
        assertThat(page.locator("[data-key=list]").first()).isFocused();
        page.keyboard().press("Control+Shift+F");
        Locator chosen = page.locator("[data-choice=service] select");
        assertThat(chosen).isFocused();
        page.keyboard().press("?");
        assertThat(help).isVisible();
        page.locator("#key-help-single").press("Space");
        page.keyboard().press("Escape");
        assertThat(chosen).isFocused();

        page.waitForFunction("document.cookie.includes('chancery-single-keys=false')");
        page.reload();
        button.press("?");
        assertThat(help).isHidden();
        button.press("Enter");
        assertThat(help).isVisible();
    }

    @Test
    void clerkComesFromTheListToTheFormByKeys() {
        Page page = console.openAs("seal");
        Locator task = page.locator("[data-key=list] a").first();
        task.waitFor();
        page.keyboard().press("Control+Alt+l");
        assertThat(task).isFocused();
        page.keyboard().press("Enter");
        page.locator("[data-key=claim]").waitFor();
        page.keyboard().press("Control+Alt+c");
        assertThat(page.locator("[data-key=claim]")).isHidden();
        page.locator("[data-key=form] input:enabled").first().waitFor();
        page.keyboard().press("Control+Alt+f");
        assertThat(page.locator("[data-key=form] :is(input, textarea):focus")).hasCount(1);
    }

    @Test
    void largeTypeHoldsFromTheLogInOnAndNoFocusHidesUnderTheMasthead() {
        Page page = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 500);
        page.navigate("login");
        page.locator("[data-icon=type]").click();
        assertThat(page.locator("body")).hasCSS("font-size", "20px");
        page.locator("input[name=username]").fill("auditor");
        page.locator("input[name=password]").fill(ConsoleFixture.PASSWORD);
        page.locator("input[name=password]").press("Enter");
        page.waitForURL(url -> !url.contains("login"));
        page.navigate("statistics");
        assertThat(page.locator("[data-icon=type]")).hasAttribute("aria-pressed", "true");
        assertThat(page.locator("body")).hasCSS("font-size", "20px");

        page.locator("#closed a[download]").focus();
        while (page.locator("[data-choice=service] :focus").count() == 0) {
            page.keyboard().press("Shift+Tab");
            assertThat(page.evaluate("""
                    document.activeElement.getBoundingClientRect().bottom
                        > document.querySelector('.masthead-right').getBoundingClientRect().bottom + 10
                    """)).as("the focus is below the masthead").isEqualTo(true);
        }
        screens.check(page, "figures-large", "en");
    }

    private static Locator shape(Page page, String element) {
        return page.locator(".djs-shape[data-element-id=" + element + "]");
    }

    private static Locator notes(Page page, String element) {
        return page.locator("[data-container-id=" + element + "] .heat-note");
    }
}
