package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.audit.CaseProofPage;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.audit.CaseVerdict;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.verify.KeyChangeRecordFixture;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;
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

/**
 * The browser verifier must match the offline one for every algorithm and every retired or stolen key, with and without
 * WebCrypto.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.FAULTS)
class LogKeysBrowserIT {

    private static final String ORIGIN = CheckpointSignersFixture.ORIGIN;
    private static final String MISSING = "missing";

    /** Evaluates all vectors, caching the trust computation for identical inputs. */
    private static final String RUN = """
        async (questions) => {
          const { trusting, verify } = globalThis.chancery;
          const known = new Map();
          const answers = [];
          for (const { trust, history, officers, receipt } of questions) {
            const asked = JSON.stringify([trust, history, officers]);
            if (!known.has(asked)) known.set(asked, await trusting(trust, history, officers));
            const { verdict, since, doubt } = await verify(new TextEncoder().encode(receipt), known.get(asked));
            const acts = known.get(asked).acts.map(({ index, authority: { kind, names } }) => `${index} ${kind} ${names}`);
            const answer = doubt ? `unordered ${doubt.index}` : verdict === 'ended' ? `ended ${since ?? ''}` : verdict;
            answers.push([answer, ...acts.sort()].join('; '));
          }
          return answers;
        }\
        """;

    @TempDir
    private static Path directory;

    private static VerifierBrowserFixture browser;
    private static List<LogKeyVectors.KeyVector> vectors;

    @BeforeAll
    static void generateVectors() throws GeneralSecurityException, IOException, MalformedTextException {
        vectors = LogKeyVectors.all(directory);
        browser = new VerifierBrowserFixture();
        browser.serveScreen("/en", "en", "UTC");
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    @Test
    void questionsHaveEveryAnswer() {
        assertThat(vectors.stream()
                        .map(LogKeyVectors.KeyVector::verdict)
                        .map(verdict -> verdict.replaceFirst("unordered \\d+", "unordered"))
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrder(
                        "valid",
                        "altered",
                        "unknown",
                        "unordered",
                        "unwitnessed",
                        "ended ",
                        "ended " + LogKeyVectors.THEFT,
                        "ended " + LogKeyVectors.EARLIER,
                        "ended " + LogKeyVectors.WITHIN_A_SECOND);
        assertThat(vectors.stream().map(LogKeyVectors.KeyVector::expected).collect(Collectors.joining("\n")))
                .contains(" ordered auditor.example,clerk.example", " claimed ", " unordered auditor.example");
        System.out.println("LogKeysBrowserIT: " + vectors.size() + " questions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain.test", "secure.test"})
    void browserAnswersAsTheOfflineVerifierDoes(String host) {
        try (Page page = browser.openScriptPage(host)) {
            List<?> answers = (List<?>) page.evaluate(
                    RUN,
                    vectors.stream()
                            .map(vector -> Map.of(
                                    "trust", vector.trust(),
                                    "history", vector.history(),
                                    "officers", vector.officers(),
                                    "receipt", vector.receipt()))
                            .toList());
            assertThat(answers).hasSameSizeAs(vectors);
            for (int i = 0; i < vectors.size(); i++) {
                assertThat(answers.get(i))
                        .as(vectors.get(i).description())
                        .isEqualTo(vectors.get(i).expected());
            }
        }
    }

    /** The page is created after a key rotation and opened offline by a user who has the old key. */
    @Test
    void pageByItselfKnowsItsKeysAndLearnsTheRestFromAFile() throws Exception {
        CheckpointSignersFixture before = CheckpointSignersFixture.generate(directory.resolve("page"), ORIGIN);
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("page-next.p12"), ORIGIN);
        FileSigningKey clerk = FileSigningKey.open(directory.resolve("page-clerk.p12"), "officer", "clerk.example");
        List<KeyEvent> added = List.of(new KeyEvent.Added(next.verifierKey(), before.logKey()));
        List<KeyEvent> theft = List.of(new KeyEvent.Compromised(next.verifierKey(), CheckpointSignersFixture.SIGNED));
        try (LogStore store = LogStore.open(directory.resolve("page-store"));
                Page page = browser.newPage("en", "UTC")) {
            append(store, "{\"case\":\"c\",\"kind\":\"business\",\"transitions\":[],\"v\":3}");
            append(store, KeyChangeRecordFixture.record(added, KeyChangeRecordFixture.approvals(ORIGIN, added, clerk)));
            String bridge =
                    ReceiptFactory.of(store, 1, before.checkpoint(store.head())).text();
            CheckpointSignersFixture after = new CheckpointSignersFixture(next, before.witnesses());
            KeyHistory rotated = new KeyHistory(List.of(bridge));
            CaseProofPage made = new CaseProofPage(
                    List.of(ReceiptFactory.of(store, 0, after.checkpoint(store.head()))), Optional.empty(), Map.of());
            String key = next.verifierKey().text();
            Path file = Files.writeString(
                    directory.resolve("case.html"),
                    made.html("https://a.example/verify", after.policy(), rotated.text(), ZoneOffset.UTC));
            append(store, KeyChangeRecordFixture.record(theft, KeyChangeRecordFixture.approvals(ORIGIN, theft, clerk)));
            String theftReceipt = ReceiptFactory.of(store, 2, next.sign(store.head(), CheckpointSignersFixture.SIGNED))
                    .text();
            Path keys = Files.writeString(directory.resolve("log.keys"), new KeyHistory(List.of(theftReceipt)).text());
            Path officers = Files.writeString(
                    directory.resolve("officers.vkey"),
                    KeyChangeRecordFixture.key(clerk).text() + "\n");

            page.navigate(file.toUri().toString());
            page.locator("[data-verdict=done]").waitFor();
            Locator condition = page.getByText("This holds if the keys below");
            assertThat(condition.count()).isOne();
            page.locator("#log-key").fill(before.policy());
            page.locator("#log-key").dispatchEvent("change");
            condition.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
            page.locator("[data-verdict=done]").waitFor();
            assertThat(page.locator(".key-acts").textContent())
                    .contains("signs with " + key, "Ordered by clerk.example, as the entry says");

            page.locator("#key-files").setInputFiles(officers);
            page.getByText("Ordered by clerk.example: these are officers who may")
                    .waitFor();
            page.locator("[data-verdict=done]").waitFor();
            // recording a theft requires two officers
            page.locator("#key-files").setInputFiles(keys);
            page.getByText("A key change that was not ordered").waitFor();
            Path noOfficers = Files.writeString(
                    directory.resolve("nobody.vkey"), before.logKey().text() + "\n");
            page.locator("#key-files").setInputFiles(noOfficers);
            page.getByText("it takes 1 officers, and none did").first().waitFor();
            Path neither = Files.writeString(directory.resolve("neither.txt"), "chancery keys v2\n");
            page.locator("#key-files").setInputFiles(neither);
            page.getByText("Not taken into account, since this is neither").waitFor();
        }
        ReceiptVerdict offline = new CaseProofVerifier(new ReceiptVerifier(List.of(before.logKey())))
                .verify(Files.readAllBytes(directory.resolve("case.html")));
        assertThat(offline).isInstanceOf(CaseVerdict.ValidCase.class);
    }

    /** Malformed or misleading files must be accepted by both verifiers or by neither. */
    @Test
    void filesOfKeysAndOfficersAreReadAlike() {
        String key = LogSigningKeys.open(directory.resolve("file.p12"), ORIGIN)
                .verifierKey()
                .text();
        FileSigningKey clerk = FileSigningKey.open(directory.resolve("file-clerk.p12"), "officer", "clerk.example");
        String officer = KeyChangeRecordFixture.key(clerk).text();
        String twin = new VerifierKey("twin.example", clerk.publicKey()).text();
        String none = KeyHistory.NONE.text();
        List<List<String>> files = new ArrayList<>();
        for (String history : List.of(
                none,
                none + "AAAA\n",
                none + "AAAA",
                none.strip(),
                none.replace("\n", "\r\n"),
                none + "\n",
                none + " \n")) {
            files.add(List.of(key, history, ""));
        }
        for (String officers : List.of(
                officer,
                officer + "\r\n",
                "\r" + officer,
                " \t" + officer + "\t ",
                "\ufeff" + officer,
                "\u00a0" + officer,
                officer + "\u2028",
                officer + "\u000b",
                "# one\n" + officer,
                officer + "\n" + officer,
                officer + "\n" + twin,
                "until 3 " + officer + "\n" + twin,
                "until 999999999999999999 " + officer,
                "until 1000000000000000000 " + officer,
                "until 01 " + officer,
                "Until 3 " + officer,
                "<!doctype html>")) {
            files.add(List.of(key, none, officers));
        }
        String quorum = "\nquorum none\n";
        for (String policy : List.of(
                "log " + key + quorum,
                "log " + key + quorum.replace("\n", "\r\n"),
                "log " + key + "\nlog " + key + quorum,
                "log " + key + "\u007f" + quorum,
                "log\t" + key + quorum,
                "log " + key + quorum + quorum)) {
            files.add(List.of(policy, none, ""));
        }
        try (Page page = browser.openScriptPage("plain.test")) {
            for (List<String> each : files) {
                Object read = page.evaluate(
                        "async ([trust, history, officers]) =>"
                                + " (await chancery.trusting(trust, history, officers)) !== undefined",
                        each);
                assertThat(read).as(each.toString()).isEqualTo(isParseable(each.get(0), each.get(1), each.get(2)));
            }
        }
        assertThat(files)
                .extracting(each -> isParseable(each.get(0), each.get(1), each.get(2)))
                .contains(true, false);
    }

    private static boolean isParseable(String trust, String history, String officers) {
        try {
            KeyHistory.parse(history);
            if (!officers.isEmpty()) {
                KeyOfficers.parse(officers);
            }
            if (trust.startsWith("log")) {
                WitnessPolicy.parse(trust);
            }
            return true;
        } catch (MalformedTextException e) {
            return false;
        }
    }

    /** The key history may record a theft, so a missing file must never result in 'valid'. */
    @Test
    void screenSaysNothingWithoutTheHistoryOrTheOfficers() throws Exception {
        CheckpointSignersFixture signers = CheckpointSignersFixture.generate(directory.resolve("screen"), ORIGIN);
        Path file = directory.resolve("screen.receipt");
        try (LogStore store = LogStore.open(directory.resolve("screen-store"))) {
            append(store, "{\"kind\":\"business\",\"v\":3}");
            Files.writeString(
                    file,
                    ReceiptFactory.of(store, 0, signers.checkpoint(store.head()))
                            .text());
        }
        assertVerdictForValidReceipt("done", file, signers.policy(), Map.of("officers.vkey", "# nobody yet\n"));
        for (Map<String, String> wrong : List.of(
                Map.of("log.keys", "<!doctype html>"),
                Map.of("log.keys", MISSING),
                Map.of("officers.vkey", "<!doctype html>"),
                Map.of("officers.vkey", MISSING))) {
            assertVerdictForValidReceipt("problem", file, signers.policy(), wrong);
        }
    }

    /** @param answers server responses by file name, overriding those of a node whose keys never changed */
    private static void assertVerdictForValidReceipt(
            String verdict, Path file, String policy, Map<String, String> answers) {
        try (Page page = browser.newPage("en", "UTC")) {
            answers.forEach((name, body) -> page.route(
                    "**/" + name,
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setStatus(body.equals(MISSING) ? 404 : 200)
                            .setBody(body))));
            page.navigate(browser.baseUrl("secure.test") + "en");
            page.locator("details.key-box summary").click();
            page.locator("#log-key").fill(policy);
            page.locator("#receipt-file").setInputFiles(file);
            page.locator("[data-verdict=" + verdict + "]").waitFor();
            if (verdict.equals("problem")) {
                page.getByText("Nothing can be verified without them").waitFor();
            }
        }
    }

    /** A page may contain receipts from before and after a key rotation. */
    @Test
    void pageUnderTwoKeysOfOneLogIsOfOneLog() throws Exception {
        CheckpointSignersFixture before = CheckpointSignersFixture.generate(directory.resolve("two"), ORIGIN);
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("two-next.p12"), ORIGIN);
        List<KeyEvent> added = List.of(new KeyEvent.Added(next.verifierKey(), before.logKey()));
        String business = "{\"case\":\"c\",\"kind\":\"business\",\"transitions\":[],\"v\":3}";
        try (LogStore store = LogStore.open(directory.resolve("two-store"));
                Page page = browser.openScriptPage("plain.test")) {
            append(store, business);
            append(store, KeyChangeRecordFixture.record(added, List.of()));
            append(store, business);
            String bridge =
                    ReceiptFactory.of(store, 1, before.checkpoint(store.head())).text();
            CaseProofPage made = new CaseProofPage(
                    List.of(
                            ReceiptFactory.of(
                                    store, 0, before.log().sign(store.head(), CheckpointSignersFixture.SIGNED)),
                            ReceiptFactory.of(store, 2, next.sign(store.head(), CheckpointSignersFixture.SIGNED))),
                    Optional.empty(),
                    Map.of());
            String html = made.html(
                    "https://a.example/verify",
                    before.logKey().text(),
                    new KeyHistory(List.of(bridge)).text(),
                    ZoneOffset.UTC);
            assertThat(new CaseProofVerifier(new ReceiptVerifier(List.of(before.logKey())))
                            .verify(CheckpointSignersFixture.utf8(html)))
                    .isInstanceOf(CaseVerdict.ValidCase.class);
            Object verdict = page.evaluate(
                    "async ([html, key]) => { const trust = await chancery.parseTrust(key);"
                            + " const [, block] = /id=\"chancery-case\">([^<]*)</.exec(html);"
                            + " return (await chancery.verifyCase(block, trust)).verdict; }",
                    List.of(html, before.logKey().text()));
            assertThat(verdict).isEqualTo("valid");
        }
    }

    private static void append(LogStore store, String record) {
        long index = store.head().size();
        store.append(new UUID(5, index), 3, index, CheckpointSignersFixture.utf8(record), new byte[] {1});
    }
}
