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
import org.chancery.audit.CaseProofPage;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.audit.CaseVerdict;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierTrust;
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
    private static final Instant EARLIER = CheckpointSignersFixture.SIGNED.minusSeconds(3_600);
    private static final Instant LATER = CheckpointSignersFixture.SIGNED.plusSeconds(3_600);
    private static final Map<Class<?>, String> VERDICTS = Map.of(
            ReceiptVerdict.Valid.class,
            "valid",
            ReceiptVerdict.KeyRevoked.class,
            "ended",
            ReceiptVerdict.UnknownSigner.class,
            "unknown");

    @TempDir
    static Path directory;

    private static VerifierBrowserFixture browser;
    private static Page verifierPage;
    private static CheckpointSignersFixture first;
    private static LogSigningKeys next;
    private static LogStore store;

    @BeforeAll
    static void open() throws Exception {
        first = CheckpointSignersFixture.generate(directory, CheckpointSignersFixture.ORIGIN);
        next = LogSigningKeys.open(directory.resolve("next.p12"), CheckpointSignersFixture.ORIGIN);
        store = LogStore.open(directory.resolve("store"));
        for (String status : List.of("GRANTED", "WITHDRAWN")) {
            append("business", EARLIER, "{\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}");
        }
        browser = new VerifierBrowserFixture();
        verifierPage = browser.openScriptPage("plain.test");
    }

    @AfterAll
    static void close() {
        browser.close();
        store.close();
    }

    @Test
    void mainLedgersKeyServesForItsShardsAndForNoOtherLog() throws Exception {
        assertThat(verdict(receipt(0, first.log(), EAST), first.policy())).isEqualTo("valid");
        assertThat(verdict(receipt(0, next, EAST), first.policy())).isEqualTo("unknown");
        for (String foreignLog :
                List.of("other.example/east", CheckpointSignersFixture.ORIGIN + "/east", "chancery.example/East")) {
            assertThat(verdict(receipt(0, first.log(), foreignLog), first.policy()))
                    .isEqualTo("unknown");
        }
        String apart = first.logKey().text() + "\nlog "
                + next.verifierKey().withName(EAST).text();
        assertThat(verdict(receipt(0, first.log(), EAST), "log " + apart + "\nquorum none\n"))
                .as("a log with a key of its own")
                .isEqualTo("unknown");
    }

    @Test
    void keyHistoryAlsoAppliesToShards() throws Exception {
        String policy = first.policy();
        String added = keyEventReceipt(new KeyEvent.Added(next.verifierKey(), first.logKey()), EARLIER, first.log());
        assertThat(verdict(receipt(0, next, EAST), policy, added)).isEqualTo("valid");
        String both = "log " + next.verifierKey().text() + "\n" + policy;
        for (Instant end : List.of(EARLIER, LATER)) {
            String retired = keyEventReceipt(new KeyEvent.Retired(first.logKey()), end, next);
            String stolen = keyEventReceipt(new KeyEvent.Compromised(first.logKey(), end), end, next);
            Receipt old = receipt(0, first.log(), EAST); // covers more entries than the main ledger had at that time
            assertThat(List.of(verdict(old, both, retired), verdict(old, both, stolen)))
                    .containsOnly(end.equals(LATER) ? "valid" : "ended");
        }
    }

    @Test
    void aShardHasNoSayInKeys() throws Exception {
        KeyEvent original = new KeyEvent.Added(
                next.verifierKey().withName(EAST), first.logKey().withName(EAST));
        String added = receipt(append(KeyEvent.KIND, EARLIER, original.json()), first.log(), EAST)
                .text();
        assertThat(verdict(receipt(0, next, EAST), first.policy(), added)).isEqualTo("unknown");
    }

    @Test
    void qrCodeOfAPageLeadsToItsShardWhoseLaterStatusAloneCounts() {
        Receipt granted = receipt(0, first.log(), EAST);
        String html = new CaseProofPage(List.of(granted), Optional.empty(), Map.of())
                .html(browser.baseUrl("plain.test") + "en", first.policy(), ZoneOffset.UTC);
        assertThat(new CaseProofVerifier(new ReceiptVerifier(List.of(first.logKey())))
                        .verify(CheckpointSignersFixture.utf8(html)))
                .isInstanceOf(CaseVerdict.ValidCase.class);
        browser.serve("/page", "text/html", html);
        browser.serve("/log.policy", "text/plain", first.policy());
        browser.serveScreen("/en", "en", "UTC");
        assertThat(followQrCode(granted, receipt(1, first.log(), CheckpointSignersFixture.ORIGIN)))
                .startsWith("Valid as of");
        assertThat(followQrCode(granted, receipt(1, first.log(), EAST))).containsIgnoringCase("withdrawn");
    }

    private static String followQrCode(Receipt original, Receipt later) {
        try (Page page = browser.newPage("en", "UTC")) {
            Map.of("/api/receipts/0?shard=east", original, "/api/receipts/0/later?shard=east", later)
                    .forEach((path, receipt) -> page.route(
                            url -> url.endsWith(path),
                            route -> route.fulfill(new Route.FulfillOptions().setBody(receipt.text()))));
            page.navigate(browser.baseUrl("plain.test") + "page");
            page.navigate(page.locator("svg.qr").getAttribute("aria-label"));
            return page.locator(".verdict .notice").innerText();
        }
    }

    private static long append(String kind, Instant at, String transition) {
        long index = store.size();
        String record = "{\"case\":\"c\",\"kind\":\"%s\",\"time\":\"%s\",\"transitions\":[%s],\"v\":3}"
                .formatted(kind, at, transition);
        store.append(new UUID(5, index), 3, index, CheckpointSignersFixture.utf8(record), new byte[0]);
        return index;
    }

    private static String keyEventReceipt(KeyEvent event, Instant at, LogSigningKeys key) {
        return receipt(append(KeyEvent.KIND, at, event.json()), key, CheckpointSignersFixture.ORIGIN)
                .text();
    }

    private static Receipt receipt(long index, LogSigningKeys key, String log) {
        return ReceiptFactory.of(
                store,
                index,
                new CheckpointSignersFixture(key.forOrigin(log), first.witnesses()).checkpoint(store.head()));
    }

    private static String verdict(Receipt receipt, String policy, String... keyReceipts) throws MalformedTextException {
        KeyHistory history = new KeyHistory(List.of(keyReceipts));
        WitnessPolicy parsed = WitnessPolicy.parse(policy);
        VerifierTrust trust = VerifierTrust.of(
                parsed.logs().stream().map(WitnessPolicy.Log::key).toList(), parsed);
        ReceiptVerdict original = new CaseProofVerifier(new ReceiptVerifier(trust.withHistory(history)))
                .verify(CheckpointSignersFixture.utf8(receipt.text()));
        String browserVerdict = (String) verifierPage.evaluate("""
                async ([receipt, policy, history]) =>
                  (await chancery.verify(new TextEncoder().encode(receipt), await chancery.trusting(policy, history))).verdict""", List.of(receipt.text(), policy, history.text()));
        assertThat(browserVerdict).as(original.toString()).isEqualTo(VERDICTS.get(original.getClass()));
        return browserVerdict;
    }
}
