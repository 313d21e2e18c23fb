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
import org.chancery.ledger.CasePage;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;
import org.chancery.ledger.log.SigningKey;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOrders;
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

    private static final String ORIGIN = Signers.ORIGIN;

    @TempDir
    private static Path folder;

    private static StrangersBrowser browser;

    @BeforeAll
    static void open() throws IOException {
        browser = new StrangersBrowser();
        browser.serveScreen("/en", "en", "UTC");
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    /** A user with an old page and its key loads {@code log.keys} as written by {@code keys stolen}. */
    @Test
    void anOldPageLearnsThatItsKeyWasStolen() throws Exception {
        LogKey stolen = LogKey.open(folder.resolve("stolen.p12"), ORIGIN);
        LogKey next = LogKey.open(folder.resolve("stolen-next.p12"), ORIGIN);
        List<KeyEvent> theft = List.of(
                new KeyEvent.Retired(stolen.verifierKey()),
                new KeyEvent.Compromised(stolen.verifierKey(), KeyQuestions.EARLIER));
        SigningKey clerk = SigningKey.open(folder.resolve("stolen-clerk.p12"), "officer", "clerk.example");
        SigningKey auditor = SigningKey.open(folder.resolve("stolen-auditor.p12"), "officer", "auditor.example");
        try (LogStore store = LogStore.open(folder.resolve("stolen-store"));
                Page page = browser.page("en", "UTC")) {
            append(store, "{\"case\":\"c\",\"kind\":\"business\",\"transitions\":[],\"v\":3}");
            CasePage made = new CasePage(
                    List.of(Receipts.of(store, 0, stolen.sign(store.head(), Signers.SIGNED))),
                    Optional.empty(),
                    Map.of());
            String key = stolen.verifierKey().text();
            Path file = Files.writeString(
                    folder.resolve("stolen.html"),
                    made.html("https://a.example/verify", key, KeyHistory.NONE.text(), ZoneOffset.UTC));
            append(store, KeyOrders.record(theft, KeyOrders.lines(ORIGIN, theft, clerk, auditor)));
            String underStolen = Receipts.of(store, 1, stolen.sign(store.head(), Signers.SIGNED))
                    .text();
            String underNext = Receipts.of(store, 1, next.sign(store.head(), Signers.SIGNED))
                    .text();
            Path all = Files.writeString(
                    folder.resolve("all.keys"), new KeyHistory(List.of(underStolen, underNext)).text());
            Path later = Files.writeString(folder.resolve("later.keys"), new KeyHistory(List.of(underNext)).text());
            Path officers = Files.writeString(
                    folder.resolve("stolen-officers.vkey"),
                    KeyOrders.key(clerk).text() + "\n" + KeyOrders.key(auditor).text() + "\n");
            for (Path[] given : List.of(new Path[] {all}, new Path[] {later, officers})) {
                page.navigate(file.toUri().toString());
                page.locator("[data-verdict=done]").waitFor();
                page.locator("#key-files").setInputFiles(given);
                page.getByText("Signed with a stolen key").waitFor();
            }
            theScreenSaysSoToo(Receipts.of(store, 0, stolen.sign(store.head(), Signers.SIGNED)), key, all);
        }
    }

    /** The user pastes the old key, and the server returns the latest key history. */
    private static void theScreenSaysSoToo(Receipt receipt, String key, Path history) throws IOException {
        Path file = Files.writeString(folder.resolve("stolen.receipt"), receipt.text());
        String told = Files.readString(history);
        try (Page page = browser.page("en", "UTC")) {
            page.route("**/log.keys", route -> route.fulfill(new Route.FulfillOptions().setBody(told)));
            page.navigate(browser.address("secure.test") + "en");
            page.locator("details.key-box summary").click();
            page.locator("#log-key").fill(key);
            page.locator("#receipt-file").setInputFiles(file);
            page.getByText("Signed with a stolen key").waitFor();
        }
    }

    private static void append(LogStore store, String record) {
        long index = store.head().size();
        store.append(new UUID(5, index), 3, index, Signers.utf8(record), new byte[] {1});
    }
}
