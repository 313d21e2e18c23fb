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
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;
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
    private Path folder;

    private ReceiptFixture main;
    private LogStore side;
    private Anchor early;
    private Anchor late;

    @BeforeEach
    void makeLogs() {
        main = new ReceiptFixture(folder, 5);
        side = LogStore.open(folder.resolve("side"));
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

    private Anchor anchor(String log, long size) {
        return new Anchor(log, new Head(size, side.root(size)), List.of());
    }

    /** Records the anchor in the main ledger and returns that entry's receipt. */
    private Receipt anchored(Anchor anchor) {
        long index = main.store.size();
        String checkpoint = anchor.told().get("checkpoint").toString().replace("\n", "\\n");
        String record = "{\"transitions\":[{\"checkpoint\":\"" + checkpoint
                + "\",\"proof\":[],\"type\":\"anchored\"}],\"v\":3}";
        main.store.append(new UUID(8, index), 3, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        return Receipts.of(main.store, index, main.checkpoint(index + 1));
    }

    private Verdict verdict(String text) {
        return main.verifier().verify(text.getBytes(StandardCharsets.UTF_8));
    }

    private String receipt(long index, Anchor anchor) {
        return Receipts.ofSide(side, index, anchor, anchored(anchor)).text();
    }

    @Test
    void everyRecordThatIsAnchoredCanBeShown() {
        Receipt entry = anchored(late);
        for (int index = 0; index < ANCHORED; index++) {
            int at = index;
            assertThat(verdict(Receipts.ofSide(side, index, late, entry).text()))
                    .isInstanceOfSatisfying(Verdict.Anchored.class, valid -> {
                        assertThat(valid.log()).isEqualTo(LOG);
                        assertThat(valid.index()).isEqualTo(at);
                        assertThat(valid.size()).isEqualTo(ANCHORED);
                        assertThat(valid.record()).isEqualTo(record(at));
                        assertThat(valid.anchor().index()).isEqualTo(entry.index());
                    });
        }
    }

    @Test
    void noByteCanBeChanged() {
        byte[] file = receipt(17, late).getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            assertThat(main.verifier().verify(changed))
                    .as("byte %s", at)
                    .isNotInstanceOfAny(Verdict.Anchored.class, Verdict.Valid.class);
        }
    }

    @Test
    void whatNeverBelongedTogetherIsRefusedWithTheReason() {
        Verdict otherPlace = new Verdict.Altered(Verdict.Part.SIDE_RECORD_OR_PROOF, LOG);
        assertThat(verdict(receipt(17, late).replace(record(17), record(18))))
                .as("another record")
                .isEqualTo(otherPlace);
        assertThat(verdict(Receipts.ofSide(side, 17, late, anchored(early)).text()))
                .as("the anchor of another moment")
                .isEqualTo(otherPlace);
        Anchor forged = new Anchor(LOG, new Head(ANCHORED, new Hash(new byte[Hash.LENGTH])), List.of());
        assertThat(verdict(Receipts.ofSide(side, 17, late, anchored(forged)).text()))
                .as("another root")
                .isEqualTo(otherPlace);
        assertThat(verdict(Receipts.ofSide(side, 17, late, anchored(anchor(OTHER, ANCHORED)))
                        .text()))
                .as("the anchor of another ledger")
                .isEqualTo(new Verdict.Altered(Verdict.Part.ANCHOR, LOG));
        assertThat(verdict(
                        Receipts.ofSide(side, 17, late, Receipts.of(main.store, 2, main.checkpoint(main.store.size())))
                                .text()))
                .as("an entry that anchors nothing")
                .isEqualTo(new Verdict.Altered(Verdict.Part.ANCHOR, LOG));
    }

    /** A leader can record any name, so anchors count only for the ledger's own side ledgers. */
    @Test
    void noLedgerVouchesForAStrangersOrForItself() {
        for (String name : List.of(
                "other.example/readings",
                ReceiptFixture.ORIGIN,
                "chancery.example/readings/2026",
                "chancery.example.other/readings")) {
            assertThat(verdict(receipt(17, anchor(name, ANCHORED))))
                    .as(name)
                    .isEqualTo(new Verdict.Altered(Verdict.Part.ANCHOR, name));
        }
    }

    @Test
    void aShardVouchesForNoOtherLedger() {
        long index = anchored(late).index();
        Receipt ofShard = Receipts.of(
                main.store, index, main.key.signingFor("chancery.example/east").sign(main.store.head(), Instant.now()));
        assertThat(verdict(ofShard.text())).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict(Receipts.ofSide(side, 17, late, ofShard).text()))
                .isEqualTo(new Verdict.Altered(Verdict.Part.ANCHOR, LOG));
    }

    @Test
    void theCommandAnswersInWords() throws IOException {
        String genuine = receipt(17, late);
        Files.writeString(folder.resolve("log.vkey"), main.key.verifierKey().text() + "\n");
        Files.writeString(folder.resolve("side.receipt"), genuine);
        Files.writeString(folder.resolve("forged.receipt"), genuine.replace(record(17), record(18)));

        assertThat(said(Locale.ENGLISH, 0, "side.receipt"))
                .startsWith("VALID as of")
                .contains("side ledger " + LOG + " as entry 17 (from 0) of 90", record(17), "anchored");
        assertThat(said(Locale.CHINA, 0, "side.receipt")).contains("侧账本 " + LOG);
        assertThat(said(Locale.ENGLISH, 1, "forged.receipt")).contains("not what the side ledger " + LOG);
    }

    private String said(Locale locale, int code, String file) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(new VerifyCommand(locale, print, print).run(folder, List.of(file, "--key-file", "log.vkey")))
                .isEqualTo(code);
        return out.toString(StandardCharsets.UTF_8);
    }
}
