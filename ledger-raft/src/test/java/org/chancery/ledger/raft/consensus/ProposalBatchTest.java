package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.Test;

/** Tests the encoding of proposals in a Raft entry. */
class ProposalBatchTest {

    private final Random random = new Random(3);

    private EntryProposal proposal() {
        byte[] publicPart = new byte[random.nextInt(100)];
        byte[] privatePart = new byte[random.nextInt(100)];
        random.nextBytes(publicPart);
        random.nextBytes(privatePart);
        return new EntryProposal(random.nextLong(), new LedgerEntry(UUID.randomUUID(), publicPart, privatePart));
    }

    @Test
    void batchRoundTripsInOrderAndASingleProposalIsUnwrapped() {
        for (int count = 1; count <= 40; count++) {
            List<EntryProposal> proposals =
                    IntStream.range(0, count).mapToObj(i -> proposal()).toList();
            assertThat(ProposalBatch.decode(ProposalBatch.encode(proposals)))
                    .usingRecursiveComparison()
                    .isEqualTo(proposals);
        }
        EntryProposal one = proposal();
        assertThat(ProposalBatch.encode(List.of(one))).isEqualTo(one.encode());
    }

    @Test
    void truncatedOrUnknownBatchIsRejected() {
        byte[] whole = ProposalBatch.encode(List.of(proposal(), proposal())).toByteArray();
        for (int length : new int[] {0, 1, 3, 4, 30, whole.length - 1}) {
            ByteString cut = ByteString.copyFrom(Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> ProposalBatch.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
        whole[0] = 3;
        assertThatThrownBy(() -> ProposalBatch.decode(ByteString.copyFrom(whole)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
