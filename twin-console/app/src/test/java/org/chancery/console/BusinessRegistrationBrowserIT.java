package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotScale;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs business registration in the browser: the founder applies, the registrar and six departments decide, and a third
 * party verifies. The bank rejects and then remedies its step; the other five decisions remain valid.
 */
@Requires(Tool.CHROMIUM)
@KeepInFastTier("the whole product, from an application to an offline proof")
class BusinessRegistrationBrowserIT {

    private static final String COMPANY = "乌鲁木齐云杉软件有限公司";
    private static final List<String> OTHER_DEPARTMENTS = List.of("seal", "tax", "social", "medical", "fund");

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static String number;
    private static Path receipt;

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    /** Runs one step and closes its pages. */
    private static void step(Executable step) throws Throwable {
        step.execute();
        console.closePages();
    }

    /** Each step continues the case that the first step submits. */
    @Test
    void companyIsRegisteredFromApplicationToOfflineProof() throws Throwable {
        step(this::correctErrorsAndSubmit);
        step(this::grantAndCheckLiveUpdate);
        step(this::remedyBankRejectionKeepingOtherApprovals);
        step(this::verifyReceiptAndDetectTampering);
        step(this::checkSupersededReceiptAndOfflineProof);
        step(this::assertAuditPasses);
        step(this::assertClerkCannotOpenModels);
        step(this::assertNoErrorsOrExternalRequests);
        step(this::checkSubmissionFailsWithoutQuorum);
    }

    private void correctErrorsAndSubmit() {
        Page founder = ConsoleFixture.signIn(console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800), "founder");
        founder.locator(".empty a[href=services]").click();
        founder.locator(".services a[href='services/est']").click();
        founder.locator("a.start").click();
        FormJsPage form = new FormJsPage(founder);
        form.submit();
        assertThat(founder.locator(".error-summary")).containsText("企业名称：请填写此项");

        fillCompany(form, COMPANY).submit();
        assertThat(founder.locator(".error-summary")).containsText("手机号：请填写此项");

        fillPeople(form, "650102199003074517").submit(); // wrong check digit
        assertThat(founder.locator(".error-summary")).containsText("校验");
        assertThat(founder.locator(".error-summary li")).hasCount(1);

        fillRest(form.text("legalRepId", "650102199003074516").next()).submitUntil(founder.locator(".confirmation"));
        founder.waitForURL("**/applied/**");
        number = founder.locator(".confirmation .case-number").textContent();
        assertThat(number).isNotBlank();
        assertThat(founder.locator(".lead")).containsText("之前答复您");
    }

    /** Fills in the whole application, up to the review. */
    static FormJsPage fill(FormJsPage form, String company) {
        return fillRest(
                fillPeople(fillCompany(form, company), "650102199003074516").next());
    }

    /** Completes the steps before the one about people. */
    static FormJsPage fillCompany(FormJsPage form, String company) {
        return form.text("companyName", company)
                .choose("companyType", "有限责任公司")
                .text("registeredCapital", "1000000.00")
                .next()
                .tick("软件开发")
                .next()
                .text("division", "650102") // without the screens of registers, the form asks for keys
                .text("address", "示范路88号")
                .attach("premisesProof")
                .next();
    }

    static FormJsPage fillPeople(FormJsPage form, String legalRepId) {
        return form.texts(Map.of(
                "legalRepName", "陈思远",
                "legalRepId", legalRepId,
                "agentPhone", "13800000000"));
    }

    /** Completes the steps after the one about people. */
    static FormJsPage fillRest(FormJsPage form) {
        return form.texts(Map.of(
                        "shareholderName", "陈思远", "shareholderId", "650102199003074516", "shareholderShare", "100"))
                .next()
                .tick("小规模纳税人")
                .text("staffExpected", "12")
                .text("bankChoice", "icbc")
                .next()
                .attach("articles")
                .next();
    }

    private void grantAndCheckLiveUpdate() {
        Page founder = console.openAs("founder");
        founder.navigate("case/" + number);
        assertThat(founder.locator(".tokens li")).hasCount(2); // the registrar's task and the running clock

        Page registrar = console.openAs("registrar");
        Page late = console.openAs("registrar");
        claimFirstTask(registrar);
        late.locator(".task-list a").first().click();
        FormJsPage lateForm = new FormJsPage(late);
        new FormJsPage(registrar).tick("准予登记").submitUntil(registrar.locator(".notice-done"));

        // the second page still shows the form, and its late submission gets an error
        lateForm.tick("准予登记")
                .submitUntil(late.locator(".form-panel .notice-problem")
                        .filter(new Locator.FilterOptions().setHasText("先行办理")));

        // pushed, not reloaded
        assertThat(founder.locator(".tokens li")).hasCount(7);
    }

    /** Opens and claims the first task. */
    private static void claimFirstTask(Page clerk) {
        clerk.locator(".task-list a").first().click();
        claim(clerk);
    }

    /** Claims the open task. */
    static void claim(Page clerk) {
        BrowserRetry.until(clerk, clerk.locator(".holding .primary")::click, clerk.locator(".form-panel"));
    }

    private void remedyBankRejectionKeepingOtherApprovals() {
        Page founder = console.openAs("founder");
        founder.navigate("case/" + number);
        Page bank = console.openAs("bank");
        claimFirstTask(bank);
        new FormJsPage(bank)
                .tick("未通过")
                .choose("bankRejectGround", "身份核验未通过")
                .submitUntil(bank.locator(".notice-done"));

        // the bank's remedy task opens immediately, alongside the five pending tasks
        assertThat(founder.locator(".tokens")).containsText("补办银行开户");
        assertThat(founder.locator(".tokens li")).hasCount(7); // six departments and the clock

        List<Page> clerks = OTHER_DEPARTMENTS.stream().map(console::openAs).toList();
        clerks.forEach(BusinessRegistrationBrowserIT::claimFirstTask);
        clerks.forEach(clerk -> {
            assertThat(clerk.locator(".task-list a")).hasCount(1); // none sees the bank's work
            FormJsPage form = new FormJsPage(clerk).tick("通过");
            clerk.locator(".task-work input[id*=Number]").fill("6501-0001");
            form.submit();
        });
        clerks.forEach(clerk ->
                BrowserRetry.awaitOrRetry(clerk, () -> new FormJsPage(clerk).submit(), clerk.locator(".notice-done")));
        assertThat(founder.locator(".case-head .tag")).hasText("已登记，部分事项未办成");
        assertThat(founder.locator(".tokens li")).hasText(new String[] {"补办银行开户"});

        claimFirstTask(bank);
        new FormJsPage(bank).tick("通过").text("bankNumber", "YY-2026-0001").submitUntil(bank.locator(".notice-done"));
        assertThat(founder.locator(".case-head .tag")).hasText("准予登记");
        assertThat(founder.locator(".tokens li")).hasCount(0);
    }

    private void verifyReceiptAndDetectTampering() throws Exception {
        Page founder = console.openAs("founder");
        console.awaitCheckpoint();
        founder.navigate("case/" + number + "?tab=history");
        Download download = founder.waitForDownload(
                () -> founder.locator(".trail-foot a[download]").last().click());
        receipt = data.resolve(download.suggestedFilename());
        download.saveAs(receipt);

        byte[] bytes = Files.readAllBytes(receipt);
        VerifierKey key = VerifierKey.parse(console.bean(LedgerNode.class).verifierKey());
        assertThat(new ReceiptVerifier(List.of(key)).verify(bytes)).isInstanceOf(ReceiptVerdict.Valid.class);

        Page anonymous = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        anonymous.navigate("verify");
        Locator file = anonymous.locator("#receipt-file");
        file.setInputFiles(receipt);
        assertThat(anonymous.locator("[data-verdict=done] .notice-title")).containsText("有效");

        String text = new String(bytes, StandardCharsets.UTF_8);
        Path forged = Files.writeString(data.resolve("forged.receipt"), text.replaceFirst("\"v\":\\d", "\"v\":9"));
        file.setInputFiles(forged);
        assertThat(anonymous.locator("[data-verdict=problem] .notice-title")).containsText("已被改动");
        Path changed =
                Files.writeString(data.resolve("changed.receipt"), text.replaceFirst("\"value\":\"string:", "$0x"));
        file.setInputFiles(changed);
        assertThat(anonymous.locator("[data-verdict=problem]")).containsText("与记录所承诺的不符");
        Path other = Files.writeString(data.resolve("other.receipt"), "not a receipt\n");
        file.setInputFiles(other);
        assertThat(anonymous.locator("[data-verdict=problem] .notice-title")).containsText("这不是回执");
    }

    private void checkSupersededReceiptAndOfflineProof() throws Exception {
        Page founder = console.openAs("founder");
        founder.navigate("case/" + number + "?tab=history");
        Download first = founder.waitForDownload(
                () -> founder.locator(".trail-foot a[download]").first().click());
        Path submissionReceipt = data.resolve(first.suggestedFilename());
        first.saveAs(submissionReceipt);
        ConsoleFixture.openTab(founder, "proof");
        Download whole = founder.waitForDownload(
                () -> founder.locator(".case-proof a:not([href$=certificate])").click());
        Path page = data.resolve(whole.suggestedFilename());
        whole.saveAs(page);
        assertThat(Files.readString(page)).doesNotContain("650102199003074516");

        Page anonymous = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        anonymous.navigate("verify");
        anonymous.locator("#receipt-file").setInputFiles(submissionReceipt);
        assertThat(anonymous.locator("[data-verdict=revoked]")).containsText("准予许可");
        assertThat(anonymous.locator(".later")).hasCount(0);
        assertThat(anonymous.locator(".verify-answer")).containsText("650102199003074516"); // the founder's own receipt
        takeScreenshots(anonymous, "zh-CN");
        Page english = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        english.navigate("verify");
        english.locator("#receipt-file").setInputFiles(submissionReceipt);
        assertThat(english.locator("[data-verdict=revoked]")).containsText("Granted");
        takeScreenshots(english, "en");
        anonymous.locator("#receipt-file").setInputFiles(page);
        assertThat(anonymous.locator("[data-verdict=done]")).containsText("有效");

        Page offline = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        offline.context().setOffline(true);
        offline.navigate(page.toUri().toString());
        assertThat(offline.locator("[data-verdict=done] .notice-title")).containsText("Valid as of");
        assertThat(offline.locator("main")).containsText(COMPANY);
        assertThat(offline.locator(".withheld")).containsText("Identity document number");
        // Enlarge it: at three pixels per module, decoding succeeds or fails depending on the content.
        offline.locator("svg.qr").evaluate("code => { code.style.width = '720px'; code.style.height = '720px'; }");
        String code = QrReader.read(
                offline.locator("svg.qr").screenshot(new Locator.ScreenshotOptions().setScale(ScreenshotScale.CSS)));
        assertThat(code).startsWith("http://localhost:").contains("/verify#");
        anonymous.navigate("login");
        anonymous.navigate("verify" + code.substring(code.indexOf('#')));
        assertThat(anonymous.locator("[data-verdict=done] .notice-title")).containsText("有效");
        assertThat(anonymous.locator(".verify-answer")).containsText("准予许可");
        assertThat(anonymous.locator(".verify-answer")).not().containsText(COMPANY);
        String[] hashAndCase = code.substring(code.indexOf('#')).split("~");
        anonymous.navigate("login");
        anonymous.navigate("verify" + changeLastCharacter(hashAndCase[0]) + "~" + hashAndCase[1]);
        assertThat(anonymous.locator("[data-verdict=problem]")).containsText("与打印件不符");
        anonymous.navigate("login");
        anonymous.navigate("verify" + hashAndCase[0] + "~" + changeLastCharacter(hashAndCase[1]));
        assertThat(anonymous.locator("[data-verdict=problem]")).containsText("无法确认办件状态");
    }

    private static String changeLastCharacter(String text) {
        return text.substring(0, text.length() - 1) + (text.endsWith("A") ? "B" : "A");
    }

    private static void takeScreenshots(Page revoked, String language) {
        revoked.screenshot(new Page.ScreenshotOptions()
                .setFullPage(true)
                .setPath(Path.of("target", "screens", "verify-revoked-" + language + "-desk-light.png")));
        revoked.setViewportSize(390, 800);
        revoked.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        revoked.screenshot(new Page.ScreenshotOptions()
                .setPath(Path.of("target", "screens", "verify-revoked-" + language + "-phone-dark.png")));
        revoked.setViewportSize(1280, 800);
    }

    private void assertAuditPasses() {
        Page auditor = console.openAs("auditor");
        auditor.locator(".screen > .primary").click();
        assertThat(auditor.locator(".notice-done")).isVisible();
    }

    private void assertClerkCannotOpenModels() {
        Page clerk = console.openAs("tax");
        clerk.navigate("models");
        assertThat(clerk.getByRole(AriaRole.HEADING).first()).hasText("没有这个页面");
    }

    private void assertNoErrorsOrExternalRequests() {
        assertThat(console.browserErrors).isEmpty();
    }

    private void checkSubmissionFailsWithoutQuorum() {
        Page founder = console.openAs("founder");
        founder.navigate("apply/form/est");
        FormJsPage form = new FormJsPage(founder);
        fill(form, "乌鲁木齐白桦软件有限公司");
        LedgerNode quorum = console.bean(LedgerNode.class);
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        try {
            assertThat(founder.locator(".status-chip")).hasText("暂停记录");
            form.submit();
            assertThat(founder.locator(".form-panel .notice-problem")).containsText("账本暂时无法写入");
        } finally {
            quorum.start("voter-2");
            quorum.start("voter-3");
        }
        assertThat(founder.locator(".status-chip")).hasText("存证服务正常");
        form.submitUntil(founder.locator(".confirmation"));
        founder.waitForURL("**/applied/**");
    }
}
