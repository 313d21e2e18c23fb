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
import org.chancery.engine.Engine;
import org.chancery.engine.Integrity;
import org.chancery.engine.h2.H2Folder;
import org.chancery.ledger.CasePage;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.Receipt;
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
 * Checks every screen in both languages, light and dark, on desktop and phone. Screenshots are saved in target/screens.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.ACCESSIBILITY)
class ScreensIT {

    private static final Path PICTURES = Path.of("target", "screens");

    /** The example verifier key from C2SP signed-note: well-formed, but unknown here. */
    private static final String FOREIGN = "example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    @TempDir
    static Path data;

    private static Office office;
    private static FiledCase filed;
    private static FiledCase refused;
    private Gallery gallery;

    @BeforeAll
    static void open() {
        office = new Office(data);
        filed = FiledCase.rejectedByTheBank(office);
        refused = FiledCase.refused(office);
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
    void theKeyboardComesToTheContentAtOnce() {
        Page page = enter("auditor", "zh-CN");
        page.locator(".screen > .primary").waitFor();
        page.keyboard().press("Tab");
        assertThat(page.locator(".skip")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.locator(".screen")).isFocused();
        page.keyboard().press("Tab");
        assertThat(page.locator(".screen > .primary")).isFocused();
    }

    private Page enter(String person, String language) {
        gallery = new Gallery(PICTURES);
        return person.isEmpty()
                ? office.visitor(language, ColorScheme.LIGHT, 1280, 800)
                : office.person(person, language, ColorScheme.LIGHT, 1280, 800);
    }

    private void nothingToMend() {
        assertThat(gallery.findings()).isEmpty();
        assertThat(office.complaints).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void aVisitor(String language) throws Exception {
        Page page = enter("", language);
        page.navigate("login");
        page.locator(".demo").waitFor();
        gallery.look(page, "login", language);
        page.navigate("login?error");
        page.locator(".demo").waitFor();
        gallery.look(page, "login-wrong", language);

        page.navigate("verify");
        page.locator("#receipt-file").waitFor();
        gallery.look(page, "verify", language);
        office.awaitCheckpoint();
        Receipt receipt = office.part(Engine.class)
                .cases()
                .receipt(FiledCase.actor(office, "founder"), filed.number(), lastLeaf());
        Path file = Files.writeString(data.resolve("kept.receipt"), receipt.text());
        page.locator("#receipt-file").setInputFiles(file);
        page.locator("[data-verdict=done]").waitFor();
        gallery.look(page, "verify-valid", language);
        Path forged =
                Files.writeString(data.resolve("forged.receipt"), receipt.text().replaceFirst("\"v\":\\d", "\"v\":9"));
        page.locator("#receipt-file").setInputFiles(forged);
        page.locator("[data-verdict=problem]").waitFor();
        gallery.look(page, "verify-altered", language);
        page.locator(".key-box summary").click();
        page.locator("#log-key").fill(FOREIGN);
        page.locator("#log-key").blur();
        page.locator("[data-verdict=problem]").waitFor();
        gallery.look(page, "verify-unknown", language);
        nothingToMend();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void thePageOfACase(String language) throws Exception {
        Page page = enter("", language);
        CasePage whole = office.part(Engine.class).cases().page(FiledCase.actor(office, "founder"), filed.number());
        String key = office.part(Quorum.class).verifierKey();
        Path file =
                Files.writeString(data.resolve("case.html"), whole.html("https://permits.example/verify", key, ZONE));
        page.navigate(file.toUri().toString());
        page.locator("[data-verdict=done]").waitFor();
        gallery.look(page, "page-valid", language);
        if (language.equals("en")) {
            page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            page.pdf(new Page.PdfOptions().setPath(PICTURES.resolve("page-print.pdf")));
            page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        }
        page.locator("#log-key").fill(FOREIGN);
        page.locator("#log-key").blur();
        page.locator("[data-verdict=problem]").waitFor();
        gallery.look(page, "page-unknown", language);
        CasePage changed = new CasePage(whole.receipts().reversed(), whole.deployment(), whole.files());
        Files.writeString(file, changed.html("https://permits.example/verify", key, ZONE));
        page.reload();
        page.locator("[data-verdict=problem]").waitFor();
        gallery.look(page, "page-altered", language);
        nothingToMend();
    }

    private static long lastLeaf() {
        return office.part(Engine.class)
                .cases()
                .trail(FiledCase.actor(office, "founder"), filed.number())
                .getLast()
                .leaf();
    }

    /** Navigates from a history entry to the case's state at that time, and back. */
    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void aCaseAsItStood(String language) {
        Page page = enter("founder", language);
        page.navigate("case/" + filed.number());
        Locator then = page.locator(".trail-foot a[href*='at=']");
        then.last().waitFor();
        String now = page.locator(".standing").textContent();
        assertThat(page.locator(".own-erasure")).isVisible();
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
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "case-then", language);

        String at = page.url().replaceAll(".*at=", "");
        assertThat(asked(page, "?at=" + at).text())
                .contains("\"status\":\"OPEN\"")
                .isNotEqualTo(asked(page, "").text());
        assertThat(asked(page, "?at=0").status()).as("an entry of no case").isEqualTo(404);
        assertThat(asked(page, "").headers()).as("the page keeps its session").doesNotContainKey("set-cookie");
        banner.locator("a").click();
        assertThat(page).not().hasURL(Pattern.compile("at="));
        assertThat(banner).isHidden();
        assertThat(page.locator(".standing")).hasText(now);
        page.navigate("case/" + filed.number() + "?at=0");
        page.locator("h1").waitFor();
        gallery.look(page, "case-then-lost", language);
        nothingToMend();
    }

    private static APIResponse asked(Page page, String query) {
        String founder = Base64.getEncoder().encodeToString(("founder:" + Office.PASSWORD).getBytes(UTF_8));
        return page.request()
                .get(
                        "api/cases/" + filed.number() + query,
                        RequestOptions.create().setHeader("Authorization", "Basic " + founder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anApplicant(String language) {
        Page page = enter("founder", language);
        page.locator(".services a").first().waitFor();
        gallery.look(page, "services", language);
        page.navigate("apply/form/est");
        new FormJs(page);
        gallery.look(page, "apply", language);
        page.reload();
        FormJs form = new FormJs(page);
        assertThat(page.locator("chancery-form > .hint")).hasCount(0); // nothing was typed, so nothing is restored
        form.text("legalRepId", "650102199003074517").send();
        page.locator(".error-summary").waitFor();
        gallery.look(page, "apply-wrong", language);
        page.navigate("applied/" + filed.number());
        page.locator(".confirmation").waitFor();
        gallery.look(page, "applied", language);
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        gallery.look(page, "cases-mine", language);
        page.navigate("cases?q=nowhere");
        page.locator(".empty").waitFor();
        gallery.look(page, "cases-none", language);
        page.navigate("case/" + filed.number());
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "case", language);
        page.navigate("case/" + refused.number());
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "case-refused", language);
        page.navigate("inbox");
        page.locator(".empty").waitFor();
        gallery.look(page, "asked-none", language);
        page.navigate("nowhere");
        page.locator("h1").waitFor();
        gallery.look(page, "lost", language);
        nothingToMend();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void aClerk(String language) {
        Page page = enter("bank", language);
        page.locator(".task-list a").first().waitFor();
        gallery.look(page, "inbox", language);
        page.locator(".task-list a").first().click();
        page.locator("chancery-form form").waitFor();
        gallery.look(page, "task-free", language);
        P01BrowserIT.claim(page);
        new FormJs(page).send();
        assertThat(page.locator(".error-summary")).isVisible();
        gallery.look(page, "task-wrong", language);
        Patiently.until(page, page.locator(".holding .plain")::click, page.locator(".holding .primary"));
        page.navigate("case/" + filed.number());
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "case-clerk", language);
        nothingToMend();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAuditor(String language) throws SQLException {
        Page page = enter("auditor", language);
        page.locator(".screen > .primary").click();
        page.locator(".audit-result .notice-done").waitFor();
        gallery.look(page, "audit", language);
        behindTheEngine("update CH_CASE set STATUS_ = 'GRANTED' where STATUS_ = 'OPEN'");
        try {
            page.locator(".screen > .primary").click();
            page.locator(".audit-result .notice-problem").waitFor();
            gallery.look(page, "audit-differs", language);
        } finally {
            behindTheEngine("update CH_CASE set STATUS_ = 'OPEN' where STATUS_ = 'GRANTED'");
        }
        // The integrity scan may have seen the change; clear its alarm before the following screens.
        Integrity integrity = office.part(Engine.class).integrity();
        assertThat(integrity.check(Duration.ofSeconds(60)).agrees()).isTrue();
        page.navigate("ledger");
        page.locator(".rows td").first().waitFor();
        gallery.look(page, "ledger", language);
        withoutAQuorum(() -> {
            page.locator(".notice-problem").waitFor();
            gallery.look(page, "ledger-stopped", language);
        });
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        gallery.look(page, "cases", language);
        nothingToMend();
    }

    /** Rows are changed outside the engine; the administrator sees an alarm on any screen and restores them. */
    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAdministrator(String language) throws SQLException {
        Page page = enter("admin", language);
        page.navigate("cases");
        page.locator(".rows td").first().waitFor();
        Locator alarm = page.locator("[role=alert] a.status-chip");
        assertThat(alarm).isHidden();
        behindTheEngine("update CH_CASE set STATUS_ = 'GRANTED' where STATUS_ = 'OPEN'");
        Integrity integrity = office.part(Engine.class).integrity();
        assertThat(integrity.check(Duration.ofSeconds(60)).differing()).isPositive();
        alarm.click();
        page.locator("#restore-ground").fill("rows were edited in a drill");
        gallery.look(page, "audit-alarm", language);
        Patiently.until(page, page.locator(".integrity .primary")::click, page.locator(".integrity .notice-done"));
        assertThat(page.locator(".integrity .notice-problem")).isHidden();
        gallery.look(page, "audit-restored", language);
        assertThat(integrity.check(Duration.ofSeconds(60)).agrees()).isTrue();
        assertThat(alarm).isHidden();
        nothingToMend();
    }

    private static void behindTheEngine(String change) throws SQLException {
        try (Connection beside = DriverManager.getConnection(new H2Folder(data.resolve("engine/h2")).url(), "sa", "");
                Statement statement = beside.createStatement()) {
            assertThat(statement.executeUpdate(change)).isPositive();
        }
    }

    private static void withoutAQuorum(Runnable look) {
        Quorum quorum = office.part(Quorum.class);
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        try {
            look.run();
        } finally {
            quorum.start("voter-2");
            quorum.start("voter-3");
        }
        Office.awaitRecording(office.part(Engine.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void anAnalyst(String language) {
        Page page = enter("analyst", language);
        page.locator(".workbench-list .empty").waitFor();
        gallery.look(page, "workbench-empty", language);
        page.navigate("models");
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "models", language);
        nothingToMend();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    void dataOfficers(String language) throws Exception {
        Page page = enter("officer", language);
        page.navigate("erasures?case=" + filed.number());
        Locator persons = page.locator(".erasure-persons");
        persons.locator("td .action").first().click();
        persons.locator("select").waitFor();
        assertThat(page.locator(".erasures > .search-bar")).hasCount(1); // no city, no households
        gallery.look(page, "erasures-held", language);
        page.navigate("erasures?case=" + refused.number());
        persons.locator("td .action").first().click();
        persons.locator("select").selectOption("CONSENT_WITHDRAWN");
        persons.locator(".search-bar .primary").click();
        page.locator(".erasure-decision .holding .plain").waitFor();
        gallery.look(page, "erasures-requested", language);
        String address = page.url();
        office.leave();

        page = office.person("officer2", language, ColorScheme.LIGHT, 1280, 800);
        page.navigate(address);
        page.locator(".erasure-decision .primary").waitFor();
        gallery.look(page, "erasures-decide", language);
        page.locator(".erasure-decision .primary").click();
        Locator certificate = page.locator(".erasure-decision a[download]");
        certificate.waitFor();
        gallery.look(page, "erasures-done", language);
        office.awaitCheckpoint();
        Download kept = page.waitForDownload(certificate::click);
        assertThat(Files.readString(kept.path())).contains("\"type\":\"erased\"", "CONSENT_WITHDRAWN");
        page.navigate("case/" + refused.number());
        page.locator(".djs-element").first().waitFor();
        gallery.look(page, "case-erased", language);
        nothingToMend();
    }
}
