package org.chancery.console.verify;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.audit.CaseProofPage;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.verify.KeyChangeRecordFixture;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An attacker has the log's previous key. Browsers reject it, even for users who know no other key. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.FAULTS)
class StolenKeyBrowserIT {

    private static final String ORIGIN = CheckpointSignersFixture.ORIGIN;

    @TempDir
    private static Path directory;

    private static VerifierBrowserFixture browser;

    @BeforeAll
    static void open() throws IOException {
        browser = new VerifierBrowserFixture();
        browser.serveScreen("/en", "en", "UTC");
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    /** A user with an old page and its key loads {@code log.keys} as written by {@code keys stolen}. */
    @Test
    void oldPageLearnsThatItsKeyWasStolen() throws Exception {
        CheckpointSignersFixture signers = CheckpointSignersFixture.generate(directory, ORIGIN);
        LogSigningKeys stolen = signers.log();
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("stolen-next.p12"), ORIGIN);
        List<KeyEvent> theft = List.of(
                new KeyEvent.Retired(stolen.verifierKey()),
                new KeyEvent.Compromised(stolen.verifierKey(), LogKeyVectors.EARLIER));
        FileSigningKey clerk = FileSigningKey.open(directory.resolve("stolen-clerk.p12"), "officer", "clerk.example");
        FileSigningKey auditor =
                FileSigningKey.open(directory.resolve("stolen-auditor.p12"), "officer", "auditor.example");
        try (LogStore store = LogStore.open(directory.resolve("stolen-store"));
                Page page = browser.newPage("en", "UTC")) {
            append(store, "{\"case\":\"c\",\"kind\":\"business\",\"transitions\":[],\"v\":3}");
            CaseProofPage made = new CaseProofPage(
                    List.of(ReceiptFactory.of(store, 0, signers.checkpoint(store.head()))), Optional.empty(), Map.of());
            String key = stolen.verifierKey().text();
            Path file = Files.writeString(
                    directory.resolve("stolen.html"),
                    made.html("https://a.example/verify", signers.policy(), KeyHistory.NONE.text(), ZoneOffset.UTC));
            append(
                    store,
                    KeyChangeRecordFixture.record(
                            theft, KeyChangeRecordFixture.approvals(ORIGIN, theft, clerk, auditor)));
            String underStolen = ReceiptFactory.of(store, 1, stolen.sign(store.head(), CheckpointSignersFixture.SIGNED))
                    .text();
            String underNext = ReceiptFactory.of(store, 1, next.sign(store.head(), CheckpointSignersFixture.SIGNED))
                    .text();
            Path all = Files.writeString(
                    directory.resolve("all.keys"), new KeyHistory(List.of(underStolen, underNext)).text());
            Path later = Files.writeString(directory.resolve("later.keys"), new KeyHistory(List.of(underNext)).text());
            Path officers = Files.writeString(
                    directory.resolve("stolen-officers.vkey"),
                    KeyChangeRecordFixture.key(clerk).text() + "\n"
                            + KeyChangeRecordFixture.key(auditor).text() + "\n");
            for (Path[] given : List.of(new Path[] {all}, new Path[] {later, officers})) {
                page.navigate(file.toUri().toString());
                page.locator("[data-verdict=done]").waitFor();
                page.locator("#key-files").setInputFiles(given);
                page.getByText("Signed with a stolen key").waitFor();
            }
            assertVerifierScreenReportsTheft(
                    ReceiptFactory.of(store, 0, stolen.sign(store.head(), CheckpointSignersFixture.SIGNED)), key, all);
        }
    }

    /** The user pastes the old key, and the server returns the latest key history. */
    private static void assertVerifierScreenReportsTheft(Receipt receipt, String key, Path history) throws IOException {
        Path file = Files.writeString(directory.resolve("stolen.receipt"), receipt.text());
        String historyText = Files.readString(history);
        try (Page page = browser.newPage("en", "UTC")) {
            page.route("**/log.keys", route -> route.fulfill(new Route.FulfillOptions().setBody(historyText)));
            page.navigate(browser.baseUrl("secure.test") + "en");
            page.locator("details.key-box summary").click();
            page.locator("#log-key").fill(key);
            page.locator("#receipt-file").setInputFiles(file);
            page.getByText("Signed with a stolen key").waitFor();
        }
    }

    private static void append(LogStore store, String record) {
        long index = store.head().size();
        store.append(new UUID(5, index), 3, index, CheckpointSignersFixture.utf8(record), new byte[] {1});
    }
}
