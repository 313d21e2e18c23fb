package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a voter that has not yet applied entries that the others applied and witnesses cosigned. */
@Tag(Suite.FAULTS)
class LaggingVoterIT {

    @TempDir
    Path data;

    @Test
    void reportsNoCheckpointBeyondItsOwnStore() throws Exception {
        LedgerNodeConfig config =
                new LedgerNodeConfig("chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 1);
        try (LocalVoterGroup group = LocalVoterGroup.start(config, RaftSettings.DEFAULT, Clock.systemUTC())) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
            group.ledger().receipt(0); // waits until this size is witnessed
            // Holding this lock blocks the voter's apply thread.
            synchronized (group.slot("voter-3").dispatcher()) {
                Ledger behind = group.ledger("voter-3");
                long own = behind.head().size();
                VoterGroupFixture.appendWithRetry(group.ledger());
                VoterGroupFixture.await(
                        "a cosigned checkpoint of more than it has",
                        () -> group.ledger()
                                .witnesses()
                                .awaitCosigned(own + 1, Duration.ZERO)
                                .isPresent());
                assertThat(behind.head().size()).isEqualTo(own);

                assertThat(behind.publishedCheckpoint().head().size()).isLessThanOrEqualTo(own);
                Receipt receipt = behind.receipt(0);
                assertThat(new ReceiptVerifier(List.of(VerifierKey.parse(group.verifierKey())))
                                .verify(receipt.text().getBytes(StandardCharsets.UTF_8)))
                        .isInstanceOfSatisfying(
                                ReceiptVerdict.Valid.class,
                                valid -> assertThat(valid.size()).isEqualTo(own));
            }
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }
}
