package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.chancery.audit.CaseProofPage;
import org.chancery.audit.VerifyCommand;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how a later record affects a receipt or case page in the browser verifier, and the stated basis of each
 * verdict.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.FAULTS)
class SupersededReceiptIT {

    private static final String RUN = """
            async ({ policy, own, later }) => {
              const { inTheLightOf, parseTrust, verify } = globalThis.chancery;
              const trust = await parseTrust(policy);
              const checked = (text) => verify(new TextEncoder().encode(text), trust);
              const { verdict, was, status, by } = inTheLightOf(await checked(own), [await checked(later)]);
              return { verdict, was, status, by: by?.toString() };
            }""";

    @TempDir
    static Path directory;

    private static VerifierBrowserFixture browser;
    private static CheckpointSignersFixture signers;
    private static final List<Receipt> receipts = new ArrayList<>();

    @BeforeAll
    static void open() throws Exception {
        signers = CheckpointSignersFixture.generate(directory, CheckpointSignersFixture.ORIGIN);
        List<String> records = List.of(
                record(status("c1", "OPEN")),
                record(status("c1", "REFUSED"), status("c2", "GRANTED")),
                record("{\"case\":\"c1\",\"element\":\"review\",\"type\":\"passed\"}", status("c2", "OPEN")),
                record(status("c3", "OPEN")),
                caseRecord("c4", "GRANTED"),
                caseRecord("c4", "WITHDRAWN"),
                caseRecord("c5", "GRANTED"),
                record(status("c5", "GRANTED"), status("c6", "GRANTED")),
                record(status("c5", "REFUSED"), status("c6", "OPEN")),
                record("{\"element\":\"archive\",\"type\":\"passed\"}").replaceFirst("\\{", "{\"case\":\"c4\","),
                caseRecord("c6", "GRANTED"),
                record(status("c5", "GRANTED"), status("c6", "REFUSED")),
                caseRecord("c7", "GRANTED").replace("2026", "2031"));
        try (LogStore store = LogStore.open(directory.resolve("store"))) {
            for (int i = 0; i < records.size(); i++) {
                store.append(new UUID(5, i), 3, i, CheckpointSignersFixture.utf8(records.get(i)), new byte[] {1});
            }
            Checkpoint newest = signers.checkpoint(store.head());
            for (int i = 0; i < records.size(); i++) {
                receipts.add(ReceiptFactory.of(store, i, newest));
            }
        }
        browser = new VerifierBrowserFixture();
        browser.serveScreen("/en", "en", "UTC");
        browser.serveScreen("/zh", "zh-CN", "UTC");
        browser.serve("/log.policy", "text/plain", signers.policy());
        browser.serve("/console/verify-pages.txt", "text/plain", CaseProofPage.templateHashes());
        browser.serve("/api/receipts/0/later", "text/plain", receipts.get(2).text());
        browser.serve("/api/receipts/1/later", "text/plain", "");
        browser.serve("/api/receipts/3/later", "text/plain", receipts.get(3).text());
        browser.serve("/api/receipts/4", "text/plain", receipts.get(4).text());
        browser.serve("/api/receipts/6/later", "text/plain", receipts.get(8).text());
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    private static String record(String... transitions) {
        return "{\"kind\":\"business\",\"time\":\"2026-11-24T01:00:00Z\",\"transitions\":["
                + String.join(",", transitions) + "],\"v\":2}";
    }

    private static String caseRecord(String subject, String status) {
        return record("{\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}")
                .replaceFirst("\\{", "{\"case\":\"" + subject + "\",");
    }

    private static String status(String subject, String status) {
        return "{\"case\":\"" + subject + "\",\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}";
    }

    @Test
    void casesOwnTransitionRevokesAndNoOthersDoes() {
        try (Page page = browser.newPage("en", "UTC")) {
            page.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verifyWithLater(page, 0, 1))
                    .isEqualTo(Map.of("verdict", "revoked", "was", "OPEN", "status", "REFUSED", "by", "1"));
            assertThat(verifyWithLater(page, 0, 2).get("verdict")).isEqualTo("valid");
            assertThat(verifyWithLater(page, 1, 2))
                    .isEqualTo(Map.of("verdict", "revoked", "was", "GRANTED", "status", "OPEN", "by", "2"));
            assertThat(verifyWithLater(page, 1, 0).get("verdict"))
                    .as("what came before")
                    .isEqualTo("valid");
        }
    }

    private static Map<?, ?> verifyWithLater(Page page, int own, int later) {
        return (Map<?, ?>) page.evaluate(
                RUN,
                Map.of(
                        "policy", signers.policy(),
                        "own", receipts.get(own).text(),
                        "later", receipts.get(later).text()));
    }

    @Test
    void onlyAnAnswerAboutTheSameCaseIsTakenForOne() throws Exception {
        try (Page page = browser.newPage("en", "UTC")) {
            page.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(hint(page, 0)).contains("could not be asked");
            assertThat(hint(page, 1)).as("of two cases").contains("could not be asked");
            assertThat(hint(page, 3)).contains("the same status");
        }
    }

    /** The user cannot control the order in which a file picker returns files. */
    @Test
    void laterReceiptRevokesThePageOfTheCaseWhateverTheOrder() throws Exception {
        Path page = writeCasePage("c4.html", 4);
        Path later = Files.writeString(
                directory.resolve("later.receipt"), receipts.get(5).text());
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verdict(screen, "c4.html", page)).startsWith("Valid as of");
            assertThat(verdict(screen, "c4.html", page, later)).startsWith("Revoked: no longer Granted");
            assertThat(screen.locator(".verify-answer .facts").first().innerText())
                    .contains("Withdrawn");
            assertThat(verdict(screen, "later.receipt", later)).startsWith("Valid as of");
            assertThat(verdict(screen, "c4.html", later, page)).startsWith("Revoked: no longer Granted");
        }
    }

    @Test
    void extractIsReferredToTheCommandLineAndNoOtherFileIsCalledValid() throws Exception {
        String text = receipts.get(4).text();
        Path receipt = Files.writeString(directory.resolve("granted.receipt"), text);
        Path extract = Files.writeString(directory.resolve("status.extract"), "chancery extract v1\n{}\n" + text);
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verdict(screen, "status.extract", receipt, extract))
                    .startsWith("Extracts cannot be checked")
                    .contains("chancery verify")
                    .doesNotContain("Valid");
        }
    }

    /**
     * The command line and the browser must agree on files that are verified together.
     *
     * @param given entry numbers: a single one is a receipt, several joined by + are a case page
     * @param status the later status; empty if there is none
     */
    @ParameterizedTest
    @CsvSource({
        "4 5, 4, withdrawn, 5",
        "5 4, 4, withdrawn, 5",
        "4+9 5, 4+9, withdrawn, 5",
        // one later record replaced the status of both cases: the first is reported
        "7 8, 7, refused, 8",
        // a status that one case's page proves for another case counts
        "6+11 10, 10, refused, 11",
        "10 6+11, 10, refused, 11",
        // but another case's later status does not affect the page
        "4+9 8, 4+9, '', 0"
    })
    void commandAndBrowserSayTheSameOfFilesTogether(String given, String about, String status, int by)
            throws Exception {
        List<Path> files = new ArrayList<>();
        for (String name : given.split(" ")) {
            int[] records =
                    Arrays.stream(name.split("\\+")).mapToInt(Integer::parseInt).toArray();
            files.add(
                    records.length > 1
                            ? writeCasePage(name + ".html", records)
                            : Files.writeString(
                                    directory.resolve(name + ".receipt"),
                                    receipts.get(records[0]).text()));
        }
        String name = about + (about.contains("+") ? ".html" : ".receipt");
        String output = runCliVerifier(files);
        assertThat(output)
                .startsWith(status.isEmpty() ? "VALID" : "REVOKED: the case's status became " + status)
                .containsPattern("File: .*" + Pattern.quote(name));
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            String shown = verdict(screen, name, files.toArray(Path[]::new));
            assertThat(shown).startsWith(status.isEmpty() ? "Valid as of" : "Revoked");
            if (!status.isEmpty()) {
                assertThat(output).contains("entry " + by + " (from 0)");
                assertThat(shown).contains("entry " + by + " ").containsIgnoringCase("‘" + status + "’");
            }
        }
    }

    private static String runCliVerifier(List<Path> files) throws Exception {
        Path policy = Files.writeString(directory.resolve("log.policy"), signers.policy());
        List<String> command = TestJvm.command(VerifyCommand.class, "-Duser.language=en");
        command.addAll(List.of("--policy", policy.toString()));
        files.forEach(file -> command.add(file.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** The page's last status is in a record shared by two cases, for which the log returns nothing later. */
    @Test
    void ofAPageTheLogIsAskedForALaterStatusToo() throws Exception {
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verdict(screen, "c5.html", writeCasePage("c5.html", 6, 7)))
                    .startsWith("Revoked: no longer Granted")
                    .contains("entry 8", "‘Refused’");
        }
    }

    /** Anyone can print a genuine entry's QR code on a document with different content. */
    @Test
    void qrCodeProvesItsEntryAndNotThePaper() {
        byte[] leaf = MerkleHasher.leaf(CheckpointSignersFixture.utf8(caseRecord("c4", "GRANTED")));
        String hash = Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(leaf, 16));
        Map<String, String> sentences = Map.of("en", "not what is printed around the code", "zh", "不证明二维码周围所印的内容");
        sentences.forEach((language, sentence) -> {
            try (Page screen = browser.newPage("en", "UTC")) {
                screen.navigate(browser.baseUrl("plain.test") + language + "#4." + hash);
                screen.locator(".notice").waitFor();
                assertThat(screen.locator(".notice-done").innerText()).contains(sentence);
            }
        });
    }

    /** Otherwise scanning it would not reveal that the printed status was superseded. */
    @Test
    void qrCodeOfAPageLeadsToTheEntryOfItsStatus() throws Exception {
        browser.serve("/page", "text/html", Files.readString(writeCasePage("c4-filed.html", 4, 9)));
        try (Page alone = browser.newPage("en", "UTC")) {
            alone.navigate(browser.baseUrl("plain.test") + "page");
            alone.locator("svg.qr").waitFor();
            assertThat(alone.locator("svg.qr").getAttribute("aria-label")).startsWith("https://a.example/verify#4.");
        }
    }

    @Test
    void verdictUnderAKeyFromThisAddressSaysSo() throws Exception {
        Path receipt = Files.writeString(
                directory.resolve("c4.receipt"), receipts.get(4).text());
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verdict(screen, "c4.receipt", receipt)).contains("fetched from this address");
            assertThat(verdict(screen, "c4.html", writeCasePage("c4.html", 4))).contains("fetched from this address");
            screen.locator(".key-box summary").click();
            screen.locator("#log-key").fill("# my own copy\n" + signers.policy());
            assertThat(verdict(screen, "c4.receipt", receipt))
                    .startsWith("Valid as of")
                    .contains("that you supplied")
                    .doesNotContain("this address");
        }
    }

    @Test
    void logKeyAloneIsNotWitnessed() throws Exception {
        Path receipt = Files.writeString(
                directory.resolve("c4.receipt"), receipts.get(4).text());
        String key = signers.logKey().text();
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            screen.locator(".key-box summary").click();
            for (String trust : List.of(key, "log " + key + "\nquorum none")) {
                screen.locator("#log-key").fill(trust);
                screen.locator("#receipt-file").setInputFiles(new Path[0]);
                assertThat(verdict(screen, "c4.receipt", receipt)).startsWith("Not witnessed");
            }
        }
    }

    @Test
    void offlinePageWithoutAQuorumIsNotWitnessed() throws Exception {
        String key = signers.logKey().text();
        String html = new CaseProofPage(List.of(receipts.get(4)), Optional.empty(), Map.of())
                .html("https://a.example/verify", key, ZoneOffset.UTC);
        try (Page page = browser.newPage("en", "UTC")) {
            page.navigate(Files.writeString(directory.resolve("bare.html"), html)
                    .toUri()
                    .toString());
            assertThat(page.locator(".notice").innerText()).startsWith("Not witnessed");
            page.locator("#key-files")
                    .setInputFiles(Files.writeString(directory.resolve("own.policy"), signers.policy()));
            assertThat(page.locator(".notice-done").innerText())
                    .contains("that you supplied")
                    .doesNotContain("not independent", "Warning");
        }
    }

    @Test
    void verdictWarnsOfARecordDatedAfterItsCheckpoint() throws Exception {
        Path receipt = Files.writeString(
                directory.resolve("late.receipt"), receipts.getLast().text());
        try (Page screen = browser.newPage("en", "UTC")) {
            screen.navigate(browser.baseUrl("plain.test") + "en");
            assertThat(verdict(screen, "late.receipt", receipt)).containsPattern("Warning.*2031");
        }
    }

    private static Path writeCasePage(String name, int... records) throws Exception {
        List<Receipt> own = Arrays.stream(records).mapToObj(receipts::get).toList();
        String html = new CaseProofPage(own, Optional.empty(), Map.of())
                .html("https://a.example/verify", signers.policy(), ZoneOffset.UTC);
        return Files.writeString(directory.resolve(name), html);
    }

    /** Selects the files and returns the verdict, once it refers to the named file. */
    private static String verdict(Page screen, String about, Path... files) {
        screen.evaluate("document.querySelector('.verdict').replaceChildren()");
        screen.locator("#receipt-file").setInputFiles(files);
        screen.locator(".verify-answer:has(.notice):has-text(\"File: " + about + "\")")
                .waitFor();
        return screen.locator(".verdict").innerText();
    }

    private static String hint(Page page, int receipt) throws Exception {
        Path file = Files.writeString(
                directory.resolve(receipt + ".receipt"), receipts.get(receipt).text());
        page.locator("#receipt-file").setInputFiles(file);
        page.locator(".verify-answer:has-text(\"" + receipt + ".receipt\") .later")
                .waitFor();
        return page.locator(".later").innerText();
    }
}
