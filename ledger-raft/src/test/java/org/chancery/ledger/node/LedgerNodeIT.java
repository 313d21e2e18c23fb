package org.chancery.ledger.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerRetries;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.FAULTS)
public class LedgerNodeIT {

    /** Enough leaves that some have moved from the journal to tile files. */
    private static final int LEAF_COUNT = 2_100;

    @TempDir
    Path data;

    @Test
    void appendedEntryIsReadableAndItsReceiptVerifiesOffline() throws Exception {
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/main", data))) {
            Ledger ledger = node.ledger();
            long before = ledger.status().term();
            UUID id = UUID.randomUUID();
            AppendResult committed = LedgerRetries.append(ledger, record(id));
            assertThat(committed)
                    .isEqualTo(new AppendResult(id, 0, ledger.leaf(0).term()));
            assertThat(committed.term())
                    .isPositive()
                    .isBetween(before, ledger.status().term());
            assertThat(ledger.leaf(0).publicPart()).isEqualTo(record(id).publicPart());
            Receipt receipt = ledger.receipt(0);
            ReceiptVerdict verdict = new ReceiptVerifier(List.of(VerifierKey.parse(node.verifierKey())))
                    .verify(receipt.text().getBytes(StandardCharsets.UTF_8));
            assertThat(verdict).isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(((ReceiptVerdict.Valid) verdict).record())
                    .isEqualTo(new String(record(id).publicPart(), StandardCharsets.UTF_8));
        }
    }

    /** Startup checks only file sizes, to avoid reading a year of records each time. */
    @Test
    void fullStoreScanFindsCorruptionThatStartupMisses() throws Exception {
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/main", data))) {
            LedgerRetries.append(
                    node.ledger(),
                    Stream.generate(() -> record(UUID.randomUUID()))
                            .limit(LEAF_COUNT)
                            .toList());
            LedgerRetries.await(() -> node.ledger("voter-3").head().size() == LEAF_COUNT);
            assertThat(node.verifyStores()).isEmpty();
        }
        Path tileFile = anyFile(data.resolve("voter-3/store/private"));
        byte[] corrupted = Files.readAllBytes(tileFile);
        corrupted[corrupted.length - 1] ^= 1;
        Files.write(tileFile, corrupted);
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/main", data))) {
            assertThat(node.verifyStores())
                    .hasSize(1)
                    .hasEntrySatisfying(
                            "voter-3",
                            found -> assertThat(found)
                                    .isInstanceOf(LedgerException.DamagedStore.class)
                                    .hasMessageContaining(tileFile + " at byte ")
                                    .hasMessageContaining("move the directory"));
            node.stop("voter-2");
            assertThat(node.verifyStores()).containsOnlyKeys("voter-2", "voter-3");
        }
    }

    private static Path anyFile(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).findFirst().orElseThrow();
        }
    }

    public static LedgerEntry record(UUID id) {
        return new LedgerEntry(
                id,
                ("{\"id\":\"" + id + "\",\"v\":1}").getBytes(StandardCharsets.UTF_8),
                ("private " + id).getBytes(StandardCharsets.UTF_8));
    }
}
