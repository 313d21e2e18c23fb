package org.chancery.features.reports;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.RouteCheck;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.features.reports.eventlog.EventLogExport.Format;
import org.chancery.features.reports.eventlog.EventLogSchemaValidator;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests bottlenecks, variants, event logs and documentation for business registration. The logs are saved in
 * {@code target/logs}.
 */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class ProcessMiningIT {

    private static final List<String> BRANCHES = List.of("seal", "tax", "hrss", "nhsa", "hpf", "bank");
    private static final Map<String, String> CLERKS = Map.of("hrss", "social", "nhsa", "medical", "hpf", "fund");
    private static final ModelRevisionRef.DeployedVersion FIRST = new ModelRevisionRef.DeployedVersion("est", 1);

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static Engine engine;
    private static Actor analyst;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** Two cases are granted, their departments deciding in opposite orders, and one is refused. */
    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        analyst = RegistrationCaseFixture.actor(console, "analyst");
        createGrantedCase("乌鲁木齐雪松软件有限公司", "示范路1号", BRANCHES);
        createGrantedCase("乌鲁木齐白桦软件有限公司", "示范路2号", BRANCHES.reversed());
        RegistrationCaseFixture.createRefused(console);
    }

    private static void createGrantedCase(String company, String address, List<String> departments) {
        Map<String, Object> application = new HashMap<>(RegistrationCaseFixture.application(company));
        application.put("address", address); // a second company at one address takes another path
        String number = RegistrationCaseFixture.submit(console, application);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        for (String one : departments) {
            String clerk = CLERKS.getOrDefault(one, one);
            RegistrationCaseFixture.complete(console, clerk, number, RegistrationCaseFixture.APPROVALS.get(clerk));
        }
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    void analystSeesWhereTheTimeGoesAndWhichWaysCasesTookAndTakesTheLogAlong() throws Exception {
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("insights?service=est");
        Locator variants = page.locator("#variants tbody tr");
        assertThat(variants).hasText(new Pattern[] {
            Pattern.compile("most frequent.*Registered\\s*2\\s*66.6%"),
            Pattern.compile("Without: .*Refused\\s*1\\s*33.3%")
        });
        assertThat(page.locator("#bottlenecks [data-step=register] td").nth(2)).hasText("100%");
        assertThat(page.locator("#bottlenecks [data-step=bank] td").nth(2)).hasText("33.3%");
        assertThat(page.locator("#bottlenecks [data-step=hrss] td").nth(2)).hasText("0%");
        page.locator(".djs-element").first().waitFor();
        screens.check(page, "insights", "en");
        variants.last().locator("button").press("Enter");
        assertThat(page.locator(".variant-path")).not().containsText("Bank");

        for (Format format : Format.values()) {
            Download file = page.waitForDownload(
                    () -> page.locator("a[href*='." + format.extension + "?']").click());
            file.saveAs(Path.of("target", "logs", "est." + format.extension));
            assertThat(Files.readString(file.path()))
                    .contains("Bank account booking", "REFUSED")
                    .doesNotContain(
                            "乌鲁木齐",
                            RegistrationCaseFixture.actor(console, "registrar").personId());
            EventLogSchemaValidator.check(format, Files.readAllBytes(file.path()));
        }
        String log = page.locator("a[download]").first().getAttribute("href");
        assertThat(console.openAs("tax").request().get(log).status()).isEqualTo(403);

        page.locator("[data-choice=window] a").last().click();
        page.locator("#day-last").fill("2020-01-01");
        page.locator("#days-show").click();
        assertThat(page.locator(".figure-days [role=alert]")).containsText("the first not after the last");
        page.locator("#day-last").fill("2026-11-22");
        page.locator("#days-show").click();
        assertThat(page.locator(".empty")).containsText("No case of this version ended");
        screens.check(page, "insights-days", "en");

        Page dark = console.openAs("auditor", "zh-CN", ColorScheme.DARK, 1280, 800);
        dark.navigate("insights?service=est");
        dark.locator(".djs-element").first().waitFor();
        screens.check(dark, "insights-dark", "zh-CN");
        checkEveryRoute();

        String first = engine.models().versions().stream()
                .filter(version -> version.key().equals("est"))
                .findFirst()
                .orElseThrow()
                .sha256();
        deployWithAnotherTarget();
        dark.navigate("heatmap?service=est&against=" + first);
        assertThat(dark.locator("#side-by-side tbody tr", new Page.LocatorOptions().setHasText("登记审核")))
                .containsText(Pattern.compile("8 小时\\s*3.*6 小时\\s*1\\s*[+−]"));
        screens.check(dark, "heatmap-versions", "zh-CN");
    }

    private static void deployWithAnotherTarget() {
        ModelFiles files = engine.service(DraftService.class).files(analyst, FIRST);
        String quicker = files.texts().get("est.bpmn").replace("\"PT8H\"", "\"PT6H\"");
        engine.models()
                .deploy(analyst, "est", files.with(Map.of("est.bpmn", quicker)).resources());
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
    }

    private static void checkEveryRoute() throws Exception {
        RegistrationCaseFixture.submit(console, "乌鲁木齐白杨软件有限公司"); // operators see where open cases wait
        List<RouteCheck> checks = List.of(
                new RouteCheck("operator", "statistics", "", "#closed .tile-amount"),
                new RouteCheck("operator", "heatmap", "?service=est", "[data-container-id] .heat-note"),
                new RouteCheck("analyst", "insights", "?service=est", "#variants tbody tr, .empty"));
        RouteCheck.assertCoverPackage("org.chancery.features.reports", checks);
        RouteCheck.assertNoViolations(console, checks);
    }

    @Test
    void documentationIsPrintedWithItsHashOnEachPageAndADraftsIsForAnalystsOnly() throws Exception {
        String hash = engine.service(DraftService.class).files(analyst, FIRST).hash();
        Page page = console.openAs("analyst");
        page.navigate("models");
        Page manual = page.waitForPopup(
                () -> page.locator("a[href^='documentation/est:1.html']").click());
        assertThat(manual.locator("h1")).containsText("企业开办");
        manual.locator("svg")
                .nth(1)
                .screenshot(new Locator.ScreenshotOptions().setPath(Path.of("target", "screens", "manual.png")));
        Path printed = Path.of("target", "screens", "manual.pdf");
        try (PDDocument document = Loader.loadPDF(
                manual.pdf(new Page.PdfOptions().setPreferCSSPageSize(true).setPath(printed)))) {
            assertThat(new PDFTextStripper().getText(document).split(Pattern.quote(hash), -1))
                    .as("once on each page, and once more on the cover")
                    .hasSize(document.getNumberOfPages() + 2);
        }

        String draft = engine.service(DraftService.class).createFromVersion(analyst, FIRST, "Quicker");
        String address = "documentation/" + new ModelRevisionRef.DraftRevision(draft, 1).text() + ".pdf?language=en";
        APIResponse pdf = page.request().get(address);
        try (PDDocument document = Loader.loadPDF(pdf.body())) {
            assertThat(new PDFTextStripper().getText(document)).contains("DRAFT, not in force");
        }
        Page clerk = console.openAs("tax");
        assertThat(clerk.request().get(address).status()).isEqualTo(403);
        assertThat(clerk.request().get("documentation/est:1.html").status()).isEqualTo(200);
        assertThat(clerk.request().get("documentation/est:99.html").status()).isEqualTo(404);
    }
}
