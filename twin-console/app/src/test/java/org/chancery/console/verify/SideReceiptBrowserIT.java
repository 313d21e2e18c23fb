package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Salt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.proof.BatchMerkleTree;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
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

/** The browser verifier must match the offline one on side ledger receipts, however they are altered. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.CLUSTER)
class SideReceiptBrowserIT {

    private static final String LOG = "chancery.example/readings";

    private static final String RUN = """
            async ({ trust, files }) => {
              const { trusting, verify } = globalThis.chancery;
              const trusted = await trusting(trust, undefined, '');
              const answers = [];
              for (const file of files) {
                const { verdict, part, field, line, flaw, side, reading } = await verify(bytes(file), trusted);
                if (reading) answers.push(`measured ${reading.value}`);
                else answers.push([side ? 'anchored' : verdict, part ?? flaw ?? side?.index, field ?? line ?? side?.size].join(' '));
              }
              return { answers };
            }""";

    @TempDir
    private static Path directory;

    private static VerifierBrowserFixture browser;
    private static CheckpointSignersFixture signers;
    private static LogSigningKeys key;
    private static final List<byte[]> files = new ArrayList<>();

    private static final ReceiptReading READING = new ReceiptReading(
            "urn:ngsi-ld:Detector:A0B0", "speed", Instant.parse("2026-11-24T01:01:07.250Z"), "42.5", 312, "trusted");
    private static String readingReceipt;

    @BeforeAll
    static void createReceipts() throws Exception {
        browser = new VerifierBrowserFixture();
        signers = CheckpointSignersFixture.generate(directory, "chancery.example/main");
        key = signers.log();
        try (LogStore main = LogStore.open(directory.resolve("main"));
                LogStore side = LogStore.open(directory.resolve("side"))) {
            BatchMerkleTree tree = new BatchMerkleTree(new Salt(new byte[Salt.LENGTH]));
            tree.add(new byte[1]);
            tree.add(READING);
            tree.add(new byte[2]);
            append(side, 0, "{\"events\":3,\"root\":\"" + tree.head().root() + "\"}");
            for (int i = 1; i < 100; i++) {
                append(side, i, "{\"meter\":" + i + "}");
            }
            SideLedgerAnchor right = new SideLedgerAnchor(LOG, new TreeHead(90, side.root(90)), List.of());
            append(main, 0, anchorRecord(right));
            append(main, 1, anchorRecord(new SideLedgerAnchor(LOG, new TreeHead(40, side.root(40)), List.of())));
            append(main, 2, anchorRecord(new SideLedgerAnchor("chancery.example/other", right.head(), List.of())));
            append(main, 3, "{\"v\":3}");
            SideLedgerAnchor foreignAnchor = new SideLedgerAnchor("other.example/readings", right.head(), List.of());
            append(main, 4, anchorRecord(foreignAnchor));
            Checkpoint checkpoint = key.sign(main.head(), Instant.parse("2026-11-24T01:02:03.456Z"));
            readingReceipt = tree.receipt(
                    1,
                    READING,
                    ReceiptFactory.ofSideLedger(
                            side, 0, right, ReceiptFactory.of(main, 0, signers.checkpoint(main.head()))));
            for (int entry = 0; entry < 4; entry++) {
                String text = ReceiptFactory.ofSideLedger(side, 17, right, ReceiptFactory.of(main, entry, checkpoint))
                        .text();
                files.add(text.getBytes(StandardCharsets.UTF_8));
            }
            String foreignReceipt = ReceiptFactory.ofSideLedger(
                            side, 17, foreignAnchor, ReceiptFactory.of(main, 4, checkpoint))
                    .text();
            files.add(foreignReceipt.getBytes(StandardCharsets.UTF_8));
            Checkpoint ofShard = key.forOrigin("chancery.example/east").sign(main.head(), checkpoint.signedAt());
            String inShard = ReceiptFactory.ofSideLedger(side, 17, right, ReceiptFactory.of(main, 0, ofShard))
                    .text();
            files.add(inShard.getBytes(StandardCharsets.UTF_8));
        }
        byte[] genuine = files.getFirst();
        for (int at = 0; at < genuine.length; at++) {
            byte[] changed = genuine.clone();
            changed[at] ^= 1;
            files.add(changed);
        }
    }

    private static void append(LogStore store, long index, String record) {
        store.append(new UUID(7, index), 1, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private static String anchorRecord(SideLedgerAnchor anchor) {
        String checkpoint = anchor.toFields().get("checkpoint").toString().replace("\n", "\\n");
        return "{\"transitions\":[{\"checkpoint\":\"" + checkpoint + "\",\"proof\":[],\"type\":\"anchored\"}],\"v\":3}";
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    private static String describe(ReceiptVerdict verdict) {
        return switch (verdict) {
            case ReceiptVerdict.Anchored side -> "anchored " + side.index() + " " + side.size();
            case ReceiptVerdict.Measured measured ->
                "measured " + measured.reading().value();
            case ReceiptVerdict.Altered altered -> "altered " + altered.part() + " " + altered.field();
            case ReceiptVerdict.Malformed malformed -> "malformed " + malformed.error() + " " + malformed.line();
            case ReceiptVerdict.UnknownSigner unknown -> "unknown  ";
            default -> verdict.toString();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain.test", "secure.test"})
    void browserAndCommandAgree(String host) {
        ReceiptVerifier verifier = new ReceiptVerifier(List.of(key.verifierKey()));
        List<String> expected =
                files.stream().map(file -> describe(verifier.verify(file))).toList();
        assertThat(expected.subList(0, 5))
                .containsExactly(
                        "anchored 17 90",
                        "altered SIDE_RECORD_OR_PROOF " + LOG,
                        "altered ANCHOR " + LOG,
                        "altered ANCHOR " + LOG,
                        "altered ANCHOR other.example/readings");
        assertThat(expected.subList(5, expected.size())).noneMatch(verdict -> verdict.startsWith("anchored"));
        List<String> encoded =
                files.stream().map(Base64.getEncoder()::encodeToString).toList();
        Map<?, ?> result =
                browser.evaluate(host, RUN, Map.of("trust", key.verifierKey().text(), "files", encoded));
        assertThat(result.get("answers")).isEqualTo(expected);
    }

    @Test
    void browserAndCommandAgreeOnAReading() {
        List<byte[]> variants = new ArrayList<>(List.of(readingReceipt.getBytes(StandardCharsets.UTF_8)));
        for (int at = 0; at < readingReceipt.indexOf("chancery receipt v2"); at++) {
            variants.add(variants.getFirst().clone());
            variants.getLast()[at] ^= 1;
        }
        ReceiptVerifier verifier = new ReceiptVerifier(List.of(key.verifierKey()));
        List<String> encoded =
                variants.stream().map(Base64.getEncoder()::encodeToString).toList();
        List<?> answers = (List<?>) browser.evaluate(
                        "secure.test", RUN, Map.of("trust", key.verifierKey().text(), "files", encoded))
                .get("answers");
        assertThat(answers.getFirst()).isEqualTo("measured 42.5");
        assertThat(answers)
                .isEqualTo(variants.stream()
                        .map(file -> describe(verifier.verify(file)))
                        .toList());
    }

    @Test
    void pageDescribesAReading() throws IOException {
        browser.serveScreen("/en", "en", "Asia/Shanghai");
        try (Page page = browser.newPage("en", "UTC")) {
            page.navigate(browser.baseUrl("secure.test") + "en");
            page.locator("details.key-box summary").click();
            page.locator("#log-key").fill(signers.policy());
            page.locator("#receipt-file")
                    .setInputFiles(Files.writeString(directory.resolve("a.receipt"), readingReceipt));
            assertThat(page.locator("[data-verdict=done]").innerText())
                    .contains("The device urn:ngsi-ld:Detector:A0B0 reported speed = 42.5 for 24 November 2026");
        }
    }
}
