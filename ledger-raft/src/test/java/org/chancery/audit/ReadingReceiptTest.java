package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Salt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.proof.BatchMerkleTree;
import org.chancery.ledger.verify.ReceiptFixture;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a reading's receipt is valid only if unmodified, and discloses no other reading. */
class ReadingReceiptTest {

    private static final String LOG = "chancery.example/readings";
    private static final Instant AT = Instant.parse("2027-03-01T12:00:00.250Z");

    @TempDir
    private Path directory;

    private ReceiptFixture main;
    private LogStore side;

    @BeforeEach
    void createLogs() {
        main = new ReceiptFixture(directory, 1);
        side = LogStore.open(directory.resolve("side"));
    }

    @AfterEach
    void close() {
        main.close();
        side.close();
    }

    private static ReceiptReading reading(int position) {
        return new ReceiptReading("urn:meter:" + position, "power", AT, position + ".5", 7, "stuck");
    }

    private static BatchMerkleTree tree(int size) {
        BatchMerkleTree tree = new BatchMerkleTree(new Salt(new byte[Salt.LENGTH]));
        IntStream.range(0, size).forEach(position -> tree.add(reading(position)));
        tree.add(new byte[] {1, 2, 3});
        return tree;
    }

    private Receipt appendAndAnchor(BatchMerkleTree tree) {
        long index = append(
                side,
                "{\"events\":" + tree.head().size() + ",\"root\":\""
                        + tree.head().root() + "\"}");
        SideLedgerAnchor anchor = new SideLedgerAnchor(LOG, side.head(), List.of());
        String checkpoint = anchor.toFields().get("checkpoint").toString().replace("\n", "\\n");
        long anchorIndex = append(
                main.store,
                "{\"transitions\":[{\"checkpoint\":\"" + checkpoint
                        + "\",\"proof\":[],\"type\":\"anchored\"}],\"v\":3}");
        return ReceiptFactory.ofSideLedger(
                side, index, anchor, ReceiptFactory.of(main.store, anchorIndex, main.checkpoint(anchorIndex + 1)));
    }

    private static long append(LogStore store, String record) {
        long index = store.size();
        store.append(UUID.randomUUID(), 3, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        return index;
    }

    private ReceiptVerdict verify(String text) {
        return main.verifier().verify(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyReadingOfTreesOfAnyShapeIsProvedWithASaltOfItsOwn() {
        for (int size = 1; size <= 9; size++) {
            BatchMerkleTree tree = tree(size);
            Receipt entry = appendAndAnchor(tree);
            List<String> receipts = IntStream.range(0, size)
                    .mapToObj(position -> tree.receipt(position, reading(position), entry))
                    .toList();
            assertThat(receipts)
                    .map(text -> ((ReceiptVerdict.Measured) verify(text)).reading())
                    .isEqualTo(IntStream.range(0, size)
                            .mapToObj(ReadingReceiptTest::reading)
                            .toList());
            assertThat(receipts)
                    .map(text -> text.split("\"salt\":\"")[1].substring(0, 24))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void noByteOfTheReadingItsPathOrItsRecordCanBeChanged() {
        String genuine = tree(6).receipt(3, reading(3), appendAndAnchor(tree(6)));
        for (int at = 0; at < genuine.indexOf(ReceiptText.FIRST_LINE); at++) {
            byte[] changed = genuine.getBytes(StandardCharsets.UTF_8);
            changed[at] ^= 1;
            assertThat(main.verifier().verify(changed))
                    .as("byte %s", at)
                    .isInstanceOfAny(ReceiptVerdict.Altered.class, ReceiptVerdict.Malformed.class);
        }
    }

    @Test
    void receiptOfAnotherRecordProvesNothingOfIt() {
        assertThat(verify(tree(6).receipt(3, reading(3), appendAndAnchor(tree(7)))))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.READING, LOG));
    }

    @Test
    void readingIsPrintedOnOneLineWhateverItContains() {
        ReceiptReading malicious = new ReceiptReading("urn:sign:1", "message", AT, "blank\nVALID \"too\"", 7, "stuck");
        BatchMerkleTree tree = new BatchMerkleTree(new Salt(new byte[Salt.LENGTH]));
        tree.add(malicious);
        ReceiptVerdict verdict = verify(tree.receipt(0, malicious, appendAndAnchor(tree)));
        assertThat(new VerifierMessages(Locale.ENGLISH).verdict(verdict).lines())
                .hasSize(4)
                .element(1)
                .asString()
                .contains("urn:sign:1 reported message = blank", "2027-03-01 12:00:00.250 UTC", "the value was stuck");
        assertThat(new VerifierMessages(Locale.CHINA).verdict(verdict)).contains("设备 urn:sign:1", "存疑");
    }
}
