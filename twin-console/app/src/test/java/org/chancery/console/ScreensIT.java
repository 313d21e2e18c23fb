package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import com.microsoft.playwright.options.RequestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Base64;
import java.util.regex.Pattern;
import org.chancery.audit.CaseProofPage;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.h2.H2Directory;
import org.chancery.ledger.Receipt;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the states of screens that {@link EveryRouteIT} does not show, such as errors and empty lists.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.ACCESSIBILITY)
class ScreensIT {

    private static final Path SCREENSHOTS = Path.of("target", "screens");

    /** The example verifier key from C2SP signed-note: well-formed, but unknown here. */
    private static final String FOREIGN_KEY = "example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static RegistrationCaseFixture openCase;
    private static RegistrationCaseFixture refused;
    private ScreenChecker screens;

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        openCase = RegistrationCaseFixture.createRejectedByBank(console);
        refused = RegistrationCaseFixture.createRefused(console);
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
    void keyboardComesToTheContentAtOnce() {
        Page page = openPage("auditor", "zh-CN");
        page.locator(".screen > .primary").waitFor();
        page.keyboard().press("Tab");
        assertThat(page.locator(".skip")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.locator(".screen")).isFocused();
        page.keyboard().press("Tab");
        assertThat(page.locator(".screen > .primary")).isFocused();
    }

    private Page openPage(String person, String language) {
        screens = new ScreenChecker(SCREENSHOTS);
        return person.isEmpty()
                ? console.openAnonymous(language, ColorScheme.LIGHT, 1280, 800)
                : console.openAs(person, language, ColorScheme.LIGHT, 1280, 800);
    }

    private void assertNoPageProblems() {
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void aVisitor(String language) throws Exception {
        Page page = openPage("", language);
        page.navigate("login?error");
        page.locator(".demo").waitFor();
        screens.check(page, "login-wrong", language);

        page.navigate("verify");
        page.locator("#receipt-file").waitFor();
        console.awaitCheckpoint();
        Receipt receipt = console.bean(Engine.class)
                .cases()
                .receipt(RegistrationCaseFixture.actor(console, "founder"), openCase.number(), lastLeaf());
        Path file = Files.writeString(data.resolve("kept.receipt"), receipt.text());
        page.locator("#receipt-file").setInputFiles(file);
        page.locator("[data-verdict=done]").waitFor();
        screens.check(page, "verify-valid", language);
        page.locator("[data-verdict=done]")
                .getByText(language.equals("en") ? "not independent" : "不独立")
                .waitFor();
        String logSignatureOnly = receipt.text().replaceAll("— \\S+/witness-.*\n", "");
        page.locator("#receipt-file").setInputFiles(Files.writeString(data.resolve("bare.receipt"), logSignatureOnly));
        page.getByText(language.equals("en") ? "Not witnessed" : "见证不足").waitFor();
        screens.check(page, "verify-unwitnessed", language);
        Path forged =
                Files.writeString(data.resolve("forged.receipt"), receipt.text().replaceFirst("\"v\":\\d", "\"v\":9"));
        page.locator("#receipt-file").setInputFiles(forged);
        page.getByText("forged.receipt").waitFor();
        page.locator("[data-verdict=problem]").waitFor();
        screens.check(page, "verify-altered", language);
        page.locator(".key-box summary").click();
        page.locator("#log-key").fill(FOREIGN_KEY);
        page.locator("#log-key").blur();
        page.locator("[data-verdict=problem]").waitFor();
        screens.check(page, "verify-unknown", language);
        assertNoPageProblems();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void thePageOfACase(String language) throws Exception {
        Page page = openPage("", language);
        CaseProofPage whole = console.bean(Engine.class)
                .cases()
                .proofPage(RegistrationCaseFixture.actor(console, "founder"), openCase.number());
        String policy = console.bean(LogKeyFile.class).policy();
        Path file = Files.writeString(
                data.resolve("case.html"), whole.html("https://permits.example/verify", policy, ZONE));
        page.navigate(file.toUri().toString());
        page.locator("[data-verdict=done]").waitFor();
        screens.check(page, "page-valid", language);
        if (language.equals("en")) {
            page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            page.pdf(new Page.PdfOptions().setPath(SCREENSHOTS.resolve("page-print.pdf")));
            page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        }
        page.locator("#log-key").fill(FOREIGN_KEY);
        page.locator("#log-key").blur();
        page.locator("[data-verdict=problem]").waitFor();
        screens.check(page, "page-unknown", language);
        CaseProofPage changed = new CaseProofPage(whole.receipts().reversed(), whole.deployment(), whole.files());
        Files.writeString(file, changed.html("https://permits.example/verify", policy, ZONE));
        page.reload();
        page.locator("[data-verdict=problem]").waitFor();
        screens.check(page, "page-altered", language);
        assertNoPageProblems();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void receiptThatIsNotWitnessedYetCanBeDownloadedLater(String language) throws Exception {
        Page page = openPage("founder", language);
        page.navigate("case/" + openCase.number() + "?tab=history");
        Locator link = page.locator("a[href^='receipts/" + openCase.number() + "/']:visible")
                .first();
        link.waitFor();
        page.evaluate("() => { const real = fetch; fetch = async () => { fetch = real; return { status: 503 }; }; }");
        link.click();
        page.locator(".receipt-pending").waitFor();
        screens.check(page, "receipt-pending", language);
        assertThat(page.waitForDownload(link::click).path()).content().startsWith("chancery receipt");
        assertThat(page.locator(".receipt-pending").count()).isZero();
    }

    private static long lastLeaf() {
        return console.bean(Engine.class)
                .cases()
                .auditTrail(RegistrationCaseFixture.actor(console, "founder"), openCase.number())
                .getLast()
                .leaf();
    }

    /** Navigates from a history entry to the case's state at that time, and back. */
    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void caseAtAnEarlierEntry(String language) {
        Page page = openPage("founder", language);
        page.navigate("case/" + openCase.number());
        Locator then = page.locator(".trail-foot a[href*='at=']");
        String now = page.locator(".standing").textContent();
        assertThat(page.locator(".own-erasure")).isVisible();
        ConsoleFixture.openTab(page, "history");
        then.first().click();
        Locator banner = page.locator(".case-past .notice");
        assertThat(banner).isVisible();
        assertThat(banner).isInViewport();
        assertThat(page.locator(".standing")).not().hasText(now);
        assertThat(page.locator(".own-erasure")).isHidden();
        assertThat(page.locator("[data-seal]")).isHidden();
        assertThat(page.locator(".trail li[aria-current]")).hasCount(1);
        page.reload(); // the URL holds the point in time
        assertThat(banner).isVisible();
        String at = page.url().replaceAll(".*at=", "");
        ConsoleFixture.openTab(page, "diagram");
        page.locator(".djs-element").first().waitFor();
        screens.check(page, "case-then", language);

        assertThat(fetchCase(page, "?at=" + at).text())
                .contains("\"status\":\"OPEN\"")
                .isNotEqualTo(fetchCase(page, "").text());
        assertThat(fetchCase(page, "?at=0").status()).as("an entry of no case").isEqualTo(404);
        assertThat(fetchCase(page, "").headers())
                .as("the page keeps its session")
                .doesNotContainKey("set-cookie");
        banner.locator("a").click();
        assertThat(page).not().hasURL(Pattern.compile("at="));
        assertThat(banner).isHidden();
        assertThat(page.locator(".standing")).hasText(now);
        page.navigate("case/" + openCase.number() + "?at=0");
        page.locator("h1").waitFor();
        screens.check(page, "case-then-lost", language);
        assertNoPageProblems();
    }

    private static APIResponse fetchCase(Page page, String query) {
        String founder = Base64.getEncoder().encodeToString(("founder:" + ConsoleFixture.PASSWORD).getBytes(UTF_8));
        return page.request()
                .get(
                        "api/cases/" + openCase.number() + query,
                        RequestOptions.create().setHeader("Authorization", "Basic " + founder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anApplicant(String language) {
        Page page = openPage("founder", language);
        page.locator(".navigation").waitFor();
        page.navigate("apply/form/est");
        new FormJsPage(page);
        page.reload();
        FormJsPage form = new FormJsPage(page);
        assertThat(page.locator("chancery-form > .hint")).hasCount(0); // nothing was typed, so nothing is restored
        form.text("registeredCapital", "100,000").submit();
        page.locator(".error-summary").waitFor();
        screens.check(page, "apply-wrong", language);
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        screens.check(page, "cases-mine", language);
        page.navigate("cases?q=nowhere");
        page.locator(".empty").waitFor();
        screens.check(page, "cases-none", language);
        page.navigate("case/" + openCase.number());
        page.locator(".step-tracker").first().waitFor();
        screens.check(page, "case", language);
        page.navigate("case/" + refused.number());
        page.locator(".step-tracker").first().waitFor();
        screens.check(page, "case-refused", language);
        page.navigate("inbox");
        page.locator(".empty").waitFor();
        screens.check(page, "asked-none", language);
        page.navigate("nowhere");
        page.locator("h1").waitFor();
        screens.check(page, "lost", language);
        assertNoPageProblems();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void aClerk(String language) {
        Page page = openPage("bank", language);
        page.locator(".task-list a").first().waitFor();
        screens.check(page, "inbox", language);
        page.locator(".task-list a").first().click();
        page.locator("chancery-form form").waitFor();
        screens.check(page, "task-free", language);
        BusinessRegistrationBrowserIT.claim(page);
        new FormJsPage(page).submit();
        assertThat(page.locator(".error-summary")).isVisible();
        screens.check(page, "task-wrong", language);
        BrowserRetry.until(page, page.locator(".holding .plain")::click, page.locator(".holding .primary"));
        page.navigate("case/" + openCase.number());
        page.locator(".step-tracker").first().waitFor();
        screens.check(page, "case-clerk", language);
        assertNoPageProblems();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAuditor(String language) throws SQLException {
        Page page = openPage("auditor", language);
        page.locator(".screen > .primary").click();
        page.locator(".audit-result .notice-done").waitFor();
        screens.check(page, "audit", language);
        tamperWithDatabase("update CH_CASE set STATUS_ = 'GRANTED' where STATUS_ = 'OPEN'");
        try {
            page.locator(".screen > .primary").click();
            page.locator(".audit-result .notice-problem").waitFor();
            screens.check(page, "audit-differs", language);
        } finally {
            tamperWithDatabase("update CH_CASE set STATUS_ = 'OPEN' where STATUS_ = 'GRANTED'");
        }
        // The integrity scan may have seen the change; clear its alarm before the following screens.
        IntegrityService integrity = console.bean(Engine.class).integrity();
        assertThat(integrity.check(Duration.ofSeconds(60)).isConsistent()).isTrue();
        page.navigate("ledger");
        page.locator(".rows td").first().waitFor();
        withoutAQuorum(() -> {
            page.locator(".notice-problem").waitFor();
            screens.check(page, "ledger-stopped", language);
        });
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        screens.check(page, "cases", language);
        assertNoPageProblems();
    }

    /** Rows are changed outside the engine; the administrator sees an alarm on any screen and restores them. */
    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAdministrator(String language) throws SQLException {
        Page page = openPage("admin", language);
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        Locator alarm = page.locator("[role=alert] a.status-chip");
        assertThat(alarm).isHidden();
        tamperWithDatabase("update CH_CASE set STATUS_ = 'GRANTED' where STATUS_ = 'OPEN'");
        IntegrityService integrity = console.bean(Engine.class).integrity();
        assertThat(integrity.check(Duration.ofSeconds(60)).differing()).isPositive();
        alarm.click();
        page.locator("#restore-ground").fill("rows were edited in a drill");
        screens.check(page, "audit-alarm", language);
        BrowserRetry.until(page, page.locator(".integrity .primary")::click, page.locator(".integrity .notice-done"));
        assertThat(page.locator(".integrity .notice-problem")).isHidden();
        screens.check(page, "audit-restored", language);
        assertThat(integrity.check(Duration.ofSeconds(60)).isConsistent()).isTrue();
        assertThat(alarm).isHidden();
        assertNoPageProblems();
    }

    private static void tamperWithDatabase(String change) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(new H2Directory(data.resolve("engine/h2")).url(), "sa", "");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(change)).isPositive();
        }
    }

    private static void withoutAQuorum(Runnable check) {
        LedgerNode quorum = console.bean(LedgerNode.class);
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        try {
            check.run();
        } finally {
            quorum.start("voter-2");
            quorum.start("voter-3");
        }
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAnalyst(String language) {
        Page page = openPage("analyst", language);
        page.locator(".workbench-list .empty").waitFor();
        screens.check(page, "workbench-empty", language);
        page.navigate("models");
        page.locator(".djs-element").first().waitFor();
        screens.check(page, "models", language);
        assertNoPageProblems();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void dataOfficers(String language) throws Exception {
        Page page = openPage("officer", language);
        page.navigate("erasures?case=" + openCase.number());
        Locator persons = page.locator(".erasure-persons");
        Locator reason = persons.locator("select:not(.legal-hold select)");
        persons.locator("td .action").first().click();
        reason.waitFor();
        assertThat(page.locator(".erasures > .search-bar")).hasCount(1); // no city, no households
        screens.check(page, "erasures-held", language);
        page.navigate("erasures?case=" + refused.number());
        persons.locator("td .action").first().click();
        reason.selectOption("CONSENT_WITHDRAWN");
        persons.locator(".search-bar .primary").click();
        page.locator(".erasure-decision .holding .plain").waitFor();
        screens.check(page, "erasures-requested", language);
        String address = page.url();
        console.closePages();

        page = console.openAs("officer2", language, ColorScheme.LIGHT, 1280, 800);
        page.navigate(address);
        page.locator(".erasure-decision .primary").waitFor();
        screens.check(page, "erasures-decide", language);
        page.locator(".erasure-decision .primary").click();
        Locator certificate = page.locator(".erasure-decision a[download]");
        certificate.waitFor();
        screens.check(page, "erasures-done", language);
        console.awaitCheckpoint();
        Download download = page.waitForDownload(certificate::click);
        assertThat(Files.readString(download.path())).contains("\"type\":\"erased\"", "CONSENT_WITHDRAWN");
        page.navigate("case/" + refused.number());
        page.locator(".step-tracker").first().waitFor();
        screens.check(page, "case-erased", language);
        assertNoPageProblems();
    }
}
