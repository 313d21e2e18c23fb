package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.UUID;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An applicant picks a register entry in a form, and downloads a certificate that somebody else scans. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class ApplicantJourneyIT {

    private static final Path SCREENS = Path.of("target", "screens");

    private static final Map<String, String> TEXTS =
            Map.of("create_en.properties", """
            document.title.title=Title certificate
            document.title.text=This parcel is registered <b>as follows</b>.
            field.number=Parcel
            """, "create_zh_CN.properties", """
            document.title.title=不动产权证书
            document.title.text=经审查核实，准予登记，颁发此证。
            field.number=不动产单元号
            field.area=面积
            field.owner=权利人
            """);

    private final ScreenChecker screens = new ScreenChecker(SCREENS);

    private static ConsoleFixture console;

    @BeforeAll
    static void start(@TempDir Path data) {
        console = new ConsoleFixture(data);
        ModelFiles pack = ParcelPack.files("open").with(TEXTS);
        Map<String, String> staffed = Map.of(
                "parcels.bpmn", pack.texts().get("parcels.bpmn").replace("'land'", "'amr'"),
                "parcels.register", pack.texts().get("parcels.register").replace("\"land\"", "\"amr\""));
        ModelService models = console.bean(Engine.class).models();
        models.deploy(RegisterFixture.ANALYST, "parcels", pack.with(staffed).resources());
        models.deploy(
                RegisterFixture.ANALYST,
                "visit",
                ParcelPack.withLookup("\"lookup\":\"parcels\",\"prefill\":\"size=area, street\"")
                        .resources());
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @Test
    void formOffersEntriesWhileTheApplicantTypesAndCopiesTheChosenOne() {
        file("create", Map.of("parcel", "XY-1", "size", 80.5, "street", "Elm Road"));
        file("create", Map.of("parcel", "XY-2", "size", 90, "street", "Oak Road"));
        Page page = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("apply/form/visit");
        Locator parcel = page.getByLabel("parcel");

        parcel.pressSequentially("elm");
        assertThat(page.locator("datalist option")).hasText(new String[] {"Elm Road"});
        page.locator("button.primary").click();
        assertThat(page.locator("chancery-form")).containsText("We could not find this in our records");
        screens.screenshot(page, "lookup-error");

        parcel.fill(page.locator("datalist option").getAttribute("value"));
        assertThat(page.getByLabel("size")).hasValue("80.5");
        assertThat(page.getByLabel("street")).hasValue("Elm Road");
        page.locator("button.primary").click();
        page.getByText("Send application").click();
        page.locator(".screen a[href*='case/VISIT']").first().click();
        assertThat(page.locator(".screen")).containsText("Elm Road");
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    void grantedCaseShowsItsLicenceFirstAndMyDocumentsListsIt() {
        String number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        RegistrationCaseFixture.APPROVALS.forEach(
                (clerk, values) -> RegistrationCaseFixture.complete(console, clerk, number, values));

        for (var licence : Map.of("en", "Business licence", "zh-CN", "营业执照").entrySet()) {
            Page page = console.openAs("founder", licence.getKey(), ColorScheme.LIGHT, 1280, 800);
            page.navigate("case/" + number);
            assertThat(page.locator(".case-outcome .issued-title")).hasText(licence.getValue());
            assertThat(page.locator(".case-outcome .facts")).containsText("91650102");
            assertThat(page.locator(".case-outcome")).isInViewport(new IsInViewportOptions().setRatio(0.99));
            page.setViewportSize(390, 844);
            assertThat(page.locator(".case-outcome")).isInViewport(new IsInViewportOptions().setRatio(0.99));
            screens.check(page, "outcome-granted", licence.getKey());

            page.locator(".navigation a[href=my-documents]").click();
            assertThat(page).hasURL(console.address() + "my-documents");
            Locator row = page.locator(".issued-list li:has(a[href='case/" + number + "'])");
            assertThat(row).containsText(licence.getValue());
            assertThat(page.waitForDownload(row.locator(".primary")::click).suggestedFilename())
                    .isEqualTo("business-licence.pdf");
            screens.check(page, "my-documents", licence.getKey());
            page.context().close();
        }
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static String file(String process, Map<String, Object> form) {
        return console.bean(Engine.class)
                .cases()
                .start(
                        RegistrationCaseFixture.actor(console, "founder"),
                        process,
                        form,
                        UUID.randomUUID().toString());
    }

    @Test
    void scannedCertificateSaysWhetherItIsValidAndShowsOnlyWhatIsDisclosed() throws Exception {
        file("create", Map.of("parcel", "GB-17", "size", 120, "name", "李云杉"));
        String number = file("certify", Map.of("parcel", "GB-17"));

        Page holder = console.openAs("founder");
        holder.navigate("case/" + number);
        assertThat(holder.locator(".issued-documents")).containsText("不动产权证书");
        screens.screenshot(holder, "issued-panel");
        Path pdf = Files.createDirectories(SCREENS).resolve("certificate.pdf");
        Files.copy(
                holder.waitForDownload(() -> holder.getByText("下载 PDF").click()).path(),
                pdf,
                StandardCopyOption.REPLACE_EXISTING);
        String url;
        try (PDDocument certificate = Loader.loadPDF(pdf.toFile())) {
            assertThat(certificate.getNumberOfPages()).isEqualTo(1);
            assertThat(new PDFTextStripper().getText(certificate))
                    .contains("不动产权证书", "Title certificate", "GB-17", "李云杉", "<b>as follows</b>");
            url = QrCodeScanner.scanFirstPage(certificate);
        }

        Page chinese = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        chinese.navigate(url);
        assertThat(chinese.locator(".notice")).hasText("当前有效");
        assertThat(chinese.locator(".facts")).containsText("GB-17");
        assertThat(chinese.content()).doesNotContain("李云杉");
        screens.check(chinese, "issued", "zh-CN");

        file("close", Map.of("parcel", "GB-17"));

        Page english = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        english.navigate(url);
        assertThat(english.locator(".notice")).hasText("Not valid: cancelled in the register");
        screens.check(english, "issued", "en");
        english.navigate("check/document/forged");
        assertThat(english.locator(".notice")).containsText("This office has not issued this document");
        screens.screenshot(english, "issued-unknown");
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }
}
