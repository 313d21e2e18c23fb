package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Verdict;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.FAULTS)
class QuorumIT {

    /** Enough leaves that some have moved from the journal to tile files. */
    private static final int SEALED = 2_100;

    @TempDir
    Path data;

    @Test
    void whatIsAppendedCanBeReadAndItsReceiptVerifiesOffline() throws Exception {
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("chancery.test/main", data))) {
            Ledger ledger = quorum.ledger();
            long before = ledger.status().term();
            UUID id = UUID.randomUUID();
            Committed committed = Patiently.append(ledger, record(id));
            assertThat(committed).isEqualTo(new Committed(id, 0, ledger.leaf(0).term()));
            assertThat(committed.term())
                    .isPositive()
                    .isBetween(before, ledger.status().term());
            assertThat(ledger.leaf(0).publicPart()).isEqualTo(record(id).publicPart());
            Receipt receipt = ledger.receipt(0);
            Verdict verdict = new ReceiptVerifier(List.of(VerifierKey.parse(quorum.verifierKey())))
                    .verify(receipt.text().getBytes(StandardCharsets.UTF_8));
            assertThat(verdict).isInstanceOf(Verdict.Valid.class);
            assertThat(((Verdict.Valid) verdict).record())
                    .isEqualTo(new String(record(id).publicPart(), StandardCharsets.UTF_8));
        }
    }

    /** Startup checks only file sizes, to avoid reading a year of records each time. */
    @Test
    void rotThatNoStartNoticesIsFoundByReadingTheStoresWhole() throws Exception {
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("chancery.test/main", data))) {
            Patiently.append(
                    quorum.ledger(),
                    Stream.generate(() -> record(UUID.randomUUID()))
                            .limit(SEALED)
                            .toList());
            Patiently.await(() -> quorum.ledger("voter-3").head().size() == SEALED);
            assertThat(quorum.verifyStores()).isEmpty();
        }
        Path sealed = anyFile(data.resolve("voter-3/store/private"));
        byte[] rotten = Files.readAllBytes(sealed);
        rotten[rotten.length - 1] ^= 1;
        Files.write(sealed, rotten);
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("chancery.test/main", data))) {
            assertThat(quorum.verifyStores())
                    .hasSize(1)
                    .hasEntrySatisfying(
                            "voter-3",
                            found -> assertThat(found)
                                    .isInstanceOf(LedgerException.DamagedStore.class)
                                    .hasMessageContaining(sealed + " at byte ")
                                    .hasMessageContaining("move the directory"));
            quorum.stop("voter-2");
            assertThat(quorum.verifyStores()).containsOnlyKeys("voter-2", "voter-3");
        }
    }

    private static Path anyFile(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).findFirst().orElseThrow();
        }
    }

    static Entry record(UUID id) {
        return new Entry(
                id,
                ("{\"id\":\"" + id + "\",\"v\":1}").getBytes(StandardCharsets.UTF_8),
                ("private " + id).getBytes(StandardCharsets.UTF_8));
    }
}
