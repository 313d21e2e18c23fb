package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.nio.file.Path;
import java.time.Instant;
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
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Trust;
import org.chancery.ledger.verify.Verdict;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests shard receipts for a client that trusts the main ledger; the browser and command-line verifiers must agree. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.CLUSTER)
class ShardReceiptBrowserIT {

    private static final String EAST = "chancery.example/east";
    private static final Instant EARLIER = Signers.SIGNED.minusSeconds(3_600);
    private static final Instant LATER = Signers.SIGNED.plusSeconds(3_600);
    private static final Map<Class<?>, String> VERDICTS = Map.of(
            Verdict.Valid.class, "valid", Verdict.KeyEnded.class, "ended", Verdict.UnknownSigner.class, "unknown");

    @TempDir
    static Path folder;

    private static StrangersBrowser browser;
    private static Page program;
    private static Signers first;
    private static LogKey next;
    private static LogStore store;

    @BeforeAll
    static void open() throws Exception {
        first = Signers.fresh(folder, Signers.ORIGIN);
        next = LogKey.open(folder.resolve("next.p12"), Signers.ORIGIN);
        store = LogStore.open(folder.resolve("store"));
        for (String status : List.of("GRANTED", "WITHDRAWN")) {
            append("business", EARLIER, "{\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}");
        }
        browser = new StrangersBrowser();
        program = browser.program("plain.test");
    }

    @AfterAll
    static void close() {
        browser.close();
        store.close();
    }

    @Test
    void theMainLedgersKeyServesForItsShardsAndForNoOtherLog() throws Exception {
        assertThat(verdict(receipt(0, first.log(), EAST), first.policy())).isEqualTo("valid");
        assertThat(verdict(receipt(0, next, EAST), first.policy())).isEqualTo("unknown");
        for (String stranger : List.of("other.example/east", Signers.ORIGIN + "/east", "chancery.example/East")) {
            assertThat(verdict(receipt(0, first.log(), stranger), first.policy()))
                    .isEqualTo("unknown");
        }
        String apart = first.logKey().text() + "\nlog "
                + next.verifierKey().named(EAST).text();
        assertThat(verdict(receipt(0, first.log(), EAST), "log " + apart + "\nquorum none\n"))
                .as("a log with a key of its own")
                .isEqualTo("unknown");
    }

    @Test
    void whatBecameOfTheKeyCountsForShardsToo() throws Exception {
        String policy = first.policy();
        String added = told(new KeyEvent.Added(next.verifierKey(), first.logKey()), EARLIER, first.log());
        assertThat(verdict(receipt(0, next, EAST), policy, added)).isEqualTo("valid");
        String both = "log " + next.verifierKey().text() + "\n" + policy;
        for (Instant end : List.of(EARLIER, LATER)) {
            String retired = told(new KeyEvent.Retired(first.logKey()), end, next);
            String stolen = told(new KeyEvent.Compromised(first.logKey(), end), end, next);
            Receipt old = receipt(0, first.log(), EAST); // covers more entries than the main ledger had at that time
            assertThat(List.of(verdict(old, both, retired), verdict(old, both, stolen)))
                    .containsOnly(end.equals(LATER) ? "valid" : "ended");
        }
    }

    @Test
    void aShardHasNoSayInKeys() throws Exception {
        KeyEvent own = new KeyEvent.Added(
                next.verifierKey().named(EAST), first.logKey().named(EAST));
        String added = receipt(append(KeyEvent.KIND, EARLIER, own.json()), first.log(), EAST)
                .text();
        assertThat(verdict(receipt(0, next, EAST), first.policy(), added)).isEqualTo("unknown");
    }

    @Test
    void theQrCodeOfAPageLeadsToItsShardWhoseLaterStatusAloneCounts() {
        Receipt granted = receipt(0, first.log(), EAST);
        String html = new CasePage(List.of(granted), Optional.empty(), Map.of())
                .html(browser.address("plain.test") + "en", first.logKey().text(), ZoneOffset.UTC);
        assertThat(new ReceiptVerifier(List.of(first.logKey())).verify(Signers.utf8(html)))
                .isInstanceOf(Verdict.ValidCase.class);
        browser.serve("/page", "text/html", html);
        browser.serve("/log.policy", "text/plain", first.policy());
        browser.serveScreen("/en", "en", "UTC");
        assertThat(scanned(granted, receipt(1, first.log(), Signers.ORIGIN))).startsWith("Valid as of");
        assertThat(scanned(granted, receipt(1, first.log(), EAST))).containsIgnoringCase("withdrawn");
    }

    private static String scanned(Receipt own, Receipt later) {
        try (Page page = browser.page("en", "UTC")) {
            Map.of("/api/receipts/0?shard=east", own, "/api/receipts/0/later?shard=east", later)
                    .forEach((path, receipt) -> page.route(
                            url -> url.endsWith(path),
                            route -> route.fulfill(new Route.FulfillOptions().setBody(receipt.text()))));
            page.navigate(browser.address("plain.test") + "page");
            page.navigate(page.locator("svg.qr").getAttribute("aria-label"));
            return page.locator(".verdict .notice").innerText();
        }
    }

    private static long append(String kind, Instant at, String transition) {
        long index = store.size();
        String record = "{\"case\":\"c\",\"kind\":\"%s\",\"time\":\"%s\",\"transitions\":[%s],\"v\":3}"
                .formatted(kind, at, transition);
        store.append(new UUID(5, index), 3, index, Signers.utf8(record), new byte[0]);
        return index;
    }

    private static String told(KeyEvent event, Instant at, LogKey key) {
        return receipt(append(KeyEvent.KIND, at, event.json()), key, Signers.ORIGIN)
                .text();
    }

    private static Receipt receipt(long index, LogKey key, String log) {
        return Receipts.of(store, index, new Signers(key.signingFor(log), first.witnesses()).checkpoint(store.head()));
    }

    private static String verdict(Receipt receipt, String policy, String... told) throws MalformedTextException {
        KeyHistory history = new KeyHistory(List.of(told));
        WitnessPolicy parsed = WitnessPolicy.parse(policy);
        Trust trust =
                Trust.in(parsed.logs().stream().map(WitnessPolicy.Log::key).toList(), parsed);
        Verdict own = new ReceiptVerifier(trust.inTheLightOf(history)).verify(Signers.utf8(receipt.text()));
        String said = (String) program.evaluate("""
                async ([receipt, policy, history]) =>
                  (await chancery.verify(new TextEncoder().encode(receipt), await chancery.trusting(policy, history))).verdict""", List.of(receipt.text(), policy, history.text()));
        assertThat(said).as(own.toString()).isEqualTo(VERDICTS.get(own.getClass()));
        return said;
    }
}
