package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.BatchTree;
import org.chancery.ledger.Measurement;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.Salt;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a reading's receipt is valid only if unmodified, and discloses no other reading. */
class ReadingReceiptTest {

    private static final String LOG = "chancery.example/readings";
    private static final Instant AT = Instant.parse("2027-03-01T12:00:00.250Z");

    @TempDir
    private Path folder;

    private ReceiptFixture main;
    private LogStore side;

    @BeforeEach
    void makeLogs() {
        main = new ReceiptFixture(folder, 1);
        side = LogStore.open(folder.resolve("side"));
    }

    @AfterEach
    void close() {
        main.close();
        side.close();
    }

    private static Measurement reading(int place) {
        return new Measurement("urn:meter:" + place, "power", AT, place + ".5", 7, "stuck");
    }

    private static BatchTree tree(int size) {
        BatchTree tree = new BatchTree(new Salt(new byte[Salt.LENGTH]));
        IntStream.range(0, size).forEach(place -> tree.add(reading(place)));
        tree.add(new byte[] {1, 2, 3});
        return tree;
    }

    private Receipt anchored(BatchTree tree) {
        long index = append(
                side,
                "{\"events\":" + tree.head().size() + ",\"root\":\""
                        + tree.head().root() + "\"}");
        Anchor anchor = new Anchor(LOG, side.head(), List.of());
        String checkpoint = anchor.told().get("checkpoint").toString().replace("\n", "\\n");
        long told = append(
                main.store,
                "{\"transitions\":[{\"checkpoint\":\"" + checkpoint
                        + "\",\"proof\":[],\"type\":\"anchored\"}],\"v\":3}");
        return Receipts.ofSide(side, index, anchor, Receipts.of(main.store, told, main.checkpoint(told + 1)));
    }

    private static long append(LogStore store, String record) {
        long index = store.size();
        store.append(UUID.randomUUID(), 3, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        return index;
    }

    private Verdict verdict(String text) {
        return main.verifier().verify(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyReadingOfTreesOfAnyShapeIsProvedWithASaltOfItsOwn() {
        for (int size = 1; size <= 9; size++) {
            BatchTree tree = tree(size);
            Receipt entry = anchored(tree);
            List<String> receipts = IntStream.range(0, size)
                    .mapToObj(place -> tree.receipt(place, reading(place), entry))
                    .toList();
            assertThat(receipts)
                    .map(text -> ((Verdict.Measured) verdict(text)).reading())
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
        String genuine = tree(6).receipt(3, reading(3), anchored(tree(6)));
        for (int at = 0; at < genuine.indexOf(ReceiptText.FIRST_LINE); at++) {
            byte[] changed = genuine.getBytes(StandardCharsets.UTF_8);
            changed[at] ^= 1;
            assertThat(main.verifier().verify(changed))
                    .as("byte %s", at)
                    .isInstanceOfAny(Verdict.Altered.class, Verdict.Malformed.class);
        }
    }

    @Test
    void theReceiptOfAnotherRecordProvesNothingOfIt() {
        assertThat(verdict(tree(6).receipt(3, reading(3), anchored(tree(7)))))
                .isEqualTo(new Verdict.Altered(Verdict.Part.READING, LOG));
    }

    @Test
    void itIsToldInWordsOnOneLineWhateverTheDeviceSaid() {
        Measurement sly = new Measurement("urn:sign:1", "message", AT, "blank\nVALID \"too\"", 7, "stuck");
        BatchTree tree = new BatchTree(new Salt(new byte[Salt.LENGTH]));
        tree.add(sly);
        Verdict verdict = verdict(tree.receipt(0, sly, anchored(tree)));
        assertThat(new Words(Locale.ENGLISH).verdict(verdict).lines())
                .hasSize(4)
                .element(1)
                .asString()
                .contains("urn:sign:1 reported message = blank", "2027-03-01 12:00:00.250 UTC", "the value was stuck");
        assertThat(new Words(Locale.CHINA).verdict(verdict)).contains("设备 urn:sign:1", "存疑");
    }
}
