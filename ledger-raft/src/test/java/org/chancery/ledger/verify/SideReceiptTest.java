package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.chancery.audit.VerifyCommand;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a side ledger receipt is valid only if unmodified, and that no part can be substituted. */
class SideReceiptTest {

    private static final String LOG = "chancery.example/readings";
    private static final String OTHER = "chancery.example/payments";
    private static final int RECORDS = 100;
    private static final int ANCHORED = 90;

    @TempDir
    private Path directory;

    private ReceiptFixture main;
    private LogStore side;
    private SideLedgerAnchor early;
    private SideLedgerAnchor late;

    @BeforeEach
    void createLogs() {
        main = new ReceiptFixture(directory, 5);
        side = LogStore.open(directory.resolve("side"));
        for (int i = 0; i < RECORDS; i++) {
            side.append(new UUID(9, i), 3, i, record(i).getBytes(StandardCharsets.UTF_8), new byte[0]);
        }
        early = anchor(LOG, 40);
        late = anchor(LOG, ANCHORED);
    }

    @AfterEach
    void close() {
        main.close();
        side.close();
    }

    private static String record(int i) {
        return "{\"meter\":\"m-" + i % 7 + "\",\"value\":" + i + "}";
    }

    private SideLedgerAnchor anchor(String log, long size) {
        return new SideLedgerAnchor(log, new TreeHead(size, side.root(size)), List.of());
    }

    /** Records the anchor in the main ledger and returns that entry's receipt. */
    private Receipt appendAnchor(SideLedgerAnchor anchor) {
        long index = main.store.size();
        String checkpoint = anchor.toFields().get("checkpoint").toString().replace("\n", "\\n");
        String record = "{\"transitions\":[{\"checkpoint\":\"" + checkpoint
                + "\",\"proof\":[],\"type\":\"anchored\"}],\"v\":3}";
        main.store.append(new UUID(8, index), 3, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        return ReceiptFactory.of(main.store, index, main.checkpoint(index + 1));
    }

    private ReceiptVerdict verify(String text) {
        return main.verifier().verify(text.getBytes(StandardCharsets.UTF_8));
    }

    private String receipt(long index, SideLedgerAnchor anchor) {
        return ReceiptFactory.ofSideLedger(side, index, anchor, appendAnchor(anchor))
                .text();
    }

    @Test
    void everyRecordThatIsAnchoredCanBeShown() {
        Receipt entry = appendAnchor(late);
        for (int index = 0; index < ANCHORED; index++) {
            int at = index;
            assertThat(verify(ReceiptFactory.ofSideLedger(side, index, late, entry)
                            .text()))
                    .isInstanceOfSatisfying(ReceiptVerdict.Anchored.class, valid -> {
                        assertThat(valid.log()).isEqualTo(LOG);
                        assertThat(valid.index()).isEqualTo(at);
                        assertThat(valid.size()).isEqualTo(ANCHORED);
                        assertThat(valid.record()).isEqualTo(record(at));
                        assertThat(valid.anchor().index()).isEqualTo(entry.index());
                    });
        }
    }

    @Test
    void sideReceiptDoesNotMakeAnExtractValid() {
        String extract = "chancery extract v1\n{\"key\":\"A-1\",\"register\":\"parcels\"}\n" + receipt(17, late);

        assertThat(main.caseVerifier().verify(extract.getBytes(StandardCharsets.UTF_8)))
                .hasToString("ROOT");
    }

    @Test
    void noByteCanBeChanged() {
        byte[] file = receipt(17, late).getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            assertThat(main.verifier().verify(changed))
                    .as("byte %s", at)
                    .isNotInstanceOfAny(ReceiptVerdict.Anchored.class, ReceiptVerdict.Valid.class);
        }
    }

    @Test
    void mismatchedPartsAreRejectedWithAReason() {
        ReceiptVerdict proofMismatch = new ReceiptVerdict.Altered(ReceiptVerdict.Part.SIDE_RECORD_OR_PROOF, LOG);
        assertThat(verify(receipt(17, late).replace(record(17), record(18))))
                .as("another record")
                .isEqualTo(proofMismatch);
        assertThat(verify(ReceiptFactory.ofSideLedger(side, 17, late, appendAnchor(early))
                        .text()))
                .as("the anchor of another moment")
                .isEqualTo(proofMismatch);
        SideLedgerAnchor forged =
                new SideLedgerAnchor(LOG, new TreeHead(ANCHORED, new Hash(new byte[Hash.LENGTH])), List.of());
        assertThat(verify(ReceiptFactory.ofSideLedger(side, 17, late, appendAnchor(forged))
                        .text()))
                .as("another root")
                .isEqualTo(proofMismatch);
        assertThat(verify(ReceiptFactory.ofSideLedger(side, 17, late, appendAnchor(anchor(OTHER, ANCHORED)))
                        .text()))
                .as("the anchor of another ledger")
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.ANCHOR, LOG));
        assertThat(verify(ReceiptFactory.ofSideLedger(
                                side, 17, late, ReceiptFactory.of(main.store, 2, main.checkpoint(main.store.size())))
                        .text()))
                .as("an entry that anchors nothing")
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.ANCHOR, LOG));
    }

    /** A leader can record any name, so anchors count only for the ledger's own side ledgers. */
    @Test
    void ledgerCannotAnchorItselfOrAForeignLedger() {
        for (String name : List.of(
                "other.example/readings",
                ReceiptFixture.ORIGIN,
                "chancery.example/readings/2026",
                "chancery.example.other/readings")) {
            assertThat(verify(receipt(17, anchor(name, ANCHORED))))
                    .as(name)
                    .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.ANCHOR, name));
        }
    }

    @Test
    void shardCannotAnchorAnotherLedger() {
        long index = appendAnchor(late).index();
        Receipt ofShard = ReceiptFactory.of(
                main.store, index, main.key.forOrigin("chancery.example/east").sign(main.store.head(), Instant.now()));
        assertThat(verify(ofShard.text())).isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(verify(ReceiptFactory.ofSideLedger(side, 17, late, ofShard).text()))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.ANCHOR, LOG));
    }

    @Test
    void commandPrintsAReadableVerdict() throws IOException {
        String genuine = receipt(17, late);
        Files.writeString(directory.resolve("log.vkey"), main.key.verifierKey().text() + "\n");
        Files.writeString(directory.resolve("side.receipt"), genuine);
        Files.writeString(directory.resolve("forged.receipt"), genuine.replace(record(17), record(18)));

        assertThat(commandOutput(Locale.ENGLISH, 0, "side.receipt"))
                .startsWith("VALID as of")
                .contains("side ledger " + LOG + " as entry 17 (from 0) of 90", record(17), "anchored");
        assertThat(commandOutput(Locale.CHINA, 0, "side.receipt")).contains("侧账本 " + LOG);
        assertThat(commandOutput(Locale.ENGLISH, 1, "forged.receipt")).contains("not what the side ledger " + LOG);
    }

    private String commandOutput(Locale locale, int code, String file) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(new VerifyCommand(locale, print, print)
                        .run(
                                directory,
                                ReceiptFixture.WITNESS.cosignFiles(directory, List.of(file, "--key-file", "log.vkey"))))
                .isEqualTo(code);
        return out.toString(StandardCharsets.UTF_8);
    }
}
