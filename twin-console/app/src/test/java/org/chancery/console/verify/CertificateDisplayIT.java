package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the public verifier displays case and erasure certificates over plain HTTP. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.ACCESSIBILITY)
class CertificateDisplayIT {

    private static final Map<String, List<String>> RECORDED = Map.of(
            "en",
            List.of(
                    "Certified on 24 November 2026 at 09:02:08",
                    "2 of the 2 witnesses of the policy",
                    "court: deviated from its model (开办企业, version 3), first at entry 7, step 3; two people recorded",
                    "‘核准登记’ was completed by a clerk of Taxation, although it was assigned to a clerk of Market Regulation (registrar).",
                    "is recorded: Administrator of Market Regulation (registrar) gave the reason, Auditor of Market"
                            + " Regulation (registrar) confirmed it.",
                    "Deviation · entry 7, step 3 · ‘核准登记’",
                    "This holds if the witnesses named below, as this address names them, are those whom you trust.",
                    "From the certification policy of this address."),
            "zh-CN",
            List.of(
                    "已存证，自 2026年11月24日 中国标准时间 09:02:08",
                    "策略所列 2 个见证方中，2 个证明办件合规",
                    "court：偏离模型（开办企业，第 3 版），首次在第 7 条第 3 步；每项偏离均由两人登记",
                    "“核准登记”由税务局的一名工作人员完成，而领取人是市场监管局（登记机关）的一名工作人员。",
                    "偏离（由领取人以外的人完成）已登记：市场监管局（登记机关）管理员写明理由，市场监管局（登记机关）审计员确认。",
                    "偏离 · 第 7 条第 3 步 · “核准登记”",
                    "前提是下方由本网址所列的见证方是您所信任的。",
                    "取自本网址的存证策略"));

    private static final Map<String, List<String>> ERASED = Map.of(
            "en",
            List.of(
                    "Certificate of erasure",
                    "Of the case c-1, personal details were permanently erased on 24 November 2026 at 09:00:00",
                    "Keys destroyed: applicant.",
                    "Reason: the person asked for it",
                    "Requested by k1, confirmed by k2",
                    "Servers that had destroyed their copies: voter-1, voter-2",
                    "Servers that had not yet done so, because they were offline or slow: voter-3."),
            "zh-CN",
            List.of(
                    "删除证明",
                    "办件 c-1 的个人信息已于 2026年11月24日",
                    "已销毁的密钥：applicant",
                    "事由：本人请求",
                    "voter-1, voter-2",
                    "尚未销毁副本的服务器：voter-3"));

    @TempDir
    static Path directory;

    @TempDir
    static Path foreignKeys;

    private static VerifierBrowserFixture browser;
    private static CaseCertificatesFixture certificates;
    private static String erasure;

    @BeforeAll
    static void open() throws Exception {
        certificates = new CaseCertificatesFixture(directory);
        CheckpointSignersFixture signers =
                CheckpointSignersFixture.generate(directory, CheckpointSignersFixture.ORIGIN);
        try (LogStore store = LogStore.open(directory.resolve("store"))) {
            store.append(new UUID(5, 0), 3, 0, CheckpointSignersFixture.utf8("""
                    {"case":"c-1","kind":"business","time":"2026-11-24T01:00:00Z","transitions":[{"confirmedBy":"k2",\
                    "ground":"PERSON_REQUEST","keys":["applicant"],"pending":["voter-3"],"purged":["voter-1","voter-2"],\
                    "requestedBy":"k1","type":"erased"}],"v":3}"""), new byte[] {1});
            erasure = ReceiptFactory.of(store, 0, signers.checkpoint(store.head()))
                    .text();
        }
        browser = new VerifierBrowserFixture();
        for (String language : List.of("en", "zh-CN")) {
            browser.serveScreen("/" + language, language, "Asia/Shanghai");
        }
        browser.serve("/log.policy", "text/plain", signers.policy());
        browser.serve("/console/verify-pages.txt", "text/plain", "");
        browser.serve(
                "/certification.policy", "text/plain", certificates.policy().text());
        browser.serve(
                "/models/" + CaseCertificatesFixture.modelHash(),
                "application/octet-stream",
                CaseCertificatesFixture.MODEL);
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    private static Page openVerifier(String language) {
        Page page = browser.newPage(language, "America/New_York");
        page.navigate(browser.baseUrl("plain.test") + language);
        return page;
    }

    /** Selects the file, with any additional files, and returns the displayed result. */
    private static String verify(Page page, String name, byte[] file, Path... more) throws IOException {
        Path chosen = Files.write(directory.resolve(name), file);
        Path[] all = new Path[more.length + 1];
        all[0] = chosen;
        System.arraycopy(more, 0, all, 1, more.length);
        page.locator("#receipt-file").setInputFiles(all);
        page.locator(".verify-answer:has-text('" + name + "') [data-verdict]").waitFor();
        return page.locator(".verify-answer").innerText();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void certificateSaysWhatBecameOfTheCaseAndWhoseKeysSayIt(String language) throws Exception {
        try (Page page = openVerifier(language)) {
            String result = verify(page, "recorded.certificate", certificates.signedByBoth("recorded"));
            assertThat(result)
                    .contains(RECORDED.get(language))
                    .contains(certificates.policy().witnessKeys().get("audit").text());
            assertThat(page.locator(".sentence").first().innerText())
                    .doesNotContain("c29tZWJvZHk", "aG9sZGVy", "register");
            assertThat(page.evaluate("chancery.computedBy()")).isEqualTo("bundled");
            assertThat(VerifierPageChecker.findProblems(page, "certificate-recorded", language))
                    .isEmpty();
            assertThat(verify(page, "followed.certificate", certificates.signedByBoth("followed")))
                    .contains(
                            language.equals("en")
                                    ? "court: followed its model (开办企业, version 3)"
                                    : "court：按模型办理（开办企业，第 3 版）");
        }
    }

    @Test
    void eachOtherAnswerIsInWordsToo() throws Exception {
        try (Page page = openVerifier("en")) {
            assertThat(verify(page, "deviated.certificate", certificates.signedByBoth("deviated")))
                    .contains(
                            "Not certified",
                            "0 of the 2 witnesses",
                            "deviated from its model (开办企业, version 3), first at entry 7");
            String recorded = new String(certificates.signedByBoth("recorded"), StandardCharsets.UTF_8);
            assertThat(verify(
                            page,
                            "altered.certificate",
                            CheckpointSignersFixture.utf8(recorded.replace("\"leaf\":7", "\"leaf\":8"))))
                    .contains("Altered", "is not as it was signed")
                    .doesNotContain("entry 8");
            assertThat(VerifierPageChecker.findProblems(page, "certificate-altered", "en"))
                    .isEmpty();
            String elsewhere = CaseCertificatesFixture.json("followed", 9)
                    .replace(CheckpointSignersFixture.ORIGIN, "other.example");
            assertThat(verify(
                            page,
                            "elsewhere.certificate",
                            CaseCertificatesFixture.file(CaseCertificatesFixture.sign(certificates.court, elsewhere))))
                    .as("a genuine one about another log")
                    .contains("Signer unknown", "for this log")
                    .doesNotContain("Altered");
            assertThat(verify(page, "cut.certificate", CheckpointSignersFixture.utf8(recorded.substring(0, 600))))
                    .contains("This is not a certificate of a case");
            CaseCertificatesFixture forger = new CaseCertificatesFixture(foreignKeys);
            assertThat(verify(page, "foreign.certificate", forger.signedByBoth("followed")))
                    .contains("Signer unknown", "is not a witness in");
        }
    }

    /** Text that a witness or a record's author puts into a finding is attributed to them and truncated. */
    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void findingsCannotMisleadOrFloodTheReader(String language) throws Exception {
        try (Page page = openVerifier(language)) {
            byte[] spoofing =
                    hostileCertificate(130, "{1}valid\u202edilav\u200b", "<img src=x onerror=alert(1)>\u2066Sealed ");
            String result = verify(page, "spoofing.certificate", spoofing);
            assertThat(result)
                    .contains(
                            language.equals("en") ? "Not certified" : "未存证",
                            "{1}valid\\u202edilav\\u200b",
                            "\\u2066Sealed")
                    .contains(language.equals("en") ? "30 more are not shown" : "另有 30 项")
                    .doesNotContain("\u202e", "\u200b", "\u2066");
            assertThat(page.locator("img").count()).isZero();
            assertThat(page.locator(".verify-answer li").count()).isEqualTo(100 + 1);
            String flood = verify(
                    page, "flood.certificate", hostileCertificate(2, "e".repeat(200_000), "no ".repeat(200_000)));
            assertThat(flood.length()).isLessThan(20_000);
            assertThat(VerifierPageChecker.findProblems(page, "certificate-hostile", language))
                    .isEmpty();
        }
    }

    private static byte[] hostileCertificate(int findings, String element, String reason) {
        return CaseCertificatesFixture.file(CaseCertificatesFixture.sign(
                certificates.court, CaseCertificatesFixture.hostileJson(findings, element, reason)));
    }

    /** If the user selects another file meanwhile, the earlier result must not appear under the new file's name. */
    @Test
    void verdictIsShownUnderItsFileName() throws Exception {
        try (Page page = openVerifier("en")) {
            assertThat(verify(page, "first.certificate", certificates.signedByBoth("followed")))
                    .contains("Certified on");
            String result = (String) page.evaluate("""
                    async () => {
                      const check = document.querySelector('chancery-receipt-check');
                      const policy = check.seal.policy.bind(check.seal);
                      let release;
                      check.seal.policy = () => new Promise((done) => (release = () => done(policy())));
                      const first = check.check();
                      while (!release) await new Promise((done) => setTimeout(done, 5));
                      check.seal.policy = policy;
                      await check.take([new File(['nothing'], 'second.receipt')]);
                      release();
                      await first;
                      return check.answer.innerText;
                    }""");
            assertThat(result)
                    .contains("File: second.receipt", "This is not a receipt")
                    .doesNotContain("Certified");
        }
    }

    @Test
    void ignoredFilesAreListed() throws Exception {
        Path other = Files.write(directory.resolve("other.certificate"), certificates.signedByBoth("deviated"));
        Path keys = Files.writeString(
                directory.resolve("my.policy"), certificates.policy().text());
        try (Page page = openVerifier("en")) {
            assertThat(verify(page, "one.certificate", certificates.signedByBoth("followed"), other, keys))
                    .contains(
                            "Certified on",
                            "Choose these by themselves: other.certificate",
                            "Taken into account: my.policy")
                    .contains("the person who gave you the policy may have made it up")
                    .doesNotContain("themselves: other.certificate, my.policy");
            assertThat(page.locator("[aria-live]").innerText())
                    .startsWith("Certified on")
                    .doesNotContain("my.policy");
        }
    }

    @Test
    void readersOwnPolicyComesBeforeThatOfTheAddress() throws Exception {
        CaseCertificatesFixture own = new CaseCertificatesFixture(foreignKeys);
        Path policy = Files.writeString(
                foreignKeys.resolve("own.policy"), own.policy().text());
        try (Page page = openVerifier("en")) {
            assertThat(verify(page, "own.certificate", own.signedByBoth("followed"), policy))
                    .contains("Certified on", "From the certification policy that you chose as a file.");
            page.locator(".key-box summary").click();
            page.locator("#certification-policy").fill(certificates.policy().text());
            page.locator("#certification-policy").blur();
            page.locator("[data-verdict=problem]").waitFor();
            assertThat(page.locator(".verify-answer").innerText()).contains("Signer unknown");
            page.locator("#certification-policy").fill("nothing of the kind");
            page.locator("#certification-policy").blur();
            page.locator(".verify-answer:has-text('no certification policy')").waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void receiptOfAnErasureIsItsCertificate(String language) throws Exception {
        try (Page page = openVerifier(language)) {
            assertThat(verify(page, "erasure.receipt", CheckpointSignersFixture.utf8(erasure)))
                    .contains(ERASED.get(language));
            assertThat(verify(
                            page,
                            "forged.receipt",
                            CheckpointSignersFixture.utf8(erasure.replace("PERSON_REQUEST", "COURT_ORDER"))))
                    .doesNotContain("court", ERASED.get(language).getFirst());
        }
    }
}
