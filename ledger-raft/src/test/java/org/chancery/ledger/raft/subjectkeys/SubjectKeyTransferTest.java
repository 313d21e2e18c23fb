package org.chancery.ledger.raft.subjectkeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.raft.storage.RaftLogFiles;
import org.junit.jupiter.api.Test;

class SubjectKeyTransferTest {

    private static final ByteString LEADER = ByteString.copyFromUtf8("voter-1");

    private final SubjectKeyTable table = new SubjectKeyTable();
    private final SubjectKeyTransfer transfer = new SubjectKeyTransfer(table);
    private final List<Integer> responseSizes = new ArrayList<>();
    private long applied;

    private void create(int count) {
        for (int i = 0; i < count; i++) {
            byte[] key = ByteBuffer.allocate(32).putInt((int) applied).array();
            String subject = "p-" + applied + "-of-a-person-with-a-long-pseudonym";
            apply(new SubjectKeyChange.Create(new TreeMap<>(Map.of(subject, key))));
        }
    }

    private void apply(SubjectKeyChange change) {
        table.apply(change, TermIndex.valueOf(3, applied++));
    }

    private ByteString send(ByteString leader, ByteString request) {
        ByteString response = transfer.handle(request.asReadOnlyByteBuffer());
        responseSizes.add(response.size());
        return response;
    }

    @Test
    void anEmptyTableIsCopied() throws IOException {
        assertThat(SubjectKeyTransfer.fetch(this::send, LEADER).encode()).isEqualTo(table.encode());
    }

    @Test
    void tableLongerThanAMessageIsCopiedInParts() throws IOException {
        create(150_000);
        assertThat(table.encode().length).isGreaterThan((int) RaftLogFiles.MAX_ENTRY_BYTES);
        assertThat(SubjectKeyTransfer.fetch(this::send, LEADER).encode()).isEqualTo(table.encode());
        assertThat(responseSizes).hasSizeGreaterThan(2).allMatch(size -> size < 5 << 20);
    }

    @Test
    void copyIsAConsistentSnapshot() throws IOException {
        create(150_000);
        byte[] initial = table.encode();
        SubjectKeyTable copy = SubjectKeyTransfer.fetch(
                (leader, request) -> {
                    ByteString response = send(leader, request);
                    create(1);
                    return response;
                },
                LEADER);
        assertThat(copy.encode()).isEqualTo(initial);
    }

    @Test
    void keyThatIsErasedMeanwhileIsNotInTheCopy() throws IOException {
        create(150_000);
        String erased = "p-7-of-a-person-with-a-long-pseudonym";
        SubjectKeyTable copy = SubjectKeyTransfer.fetch(
                (leader, request) -> {
                    ByteString response = send(leader, request);
                    if (responseSizes.size() == 2) {
                        apply(new SubjectKeyChange.Erase(erased));
                        transfer.wipe();
                    }
                    return response;
                },
                LEADER);
        assertThat(copy.isErased(erased)).isTrue();
        assertThat(copy.encode()).isEqualTo(table.encode());
    }

    @Test
    void truncatedResponseIsRejected() {
        create(1);
        assertThatThrownBy(() -> SubjectKeyTransfer.fetch(
                        (leader, request) -> send(leader, request).substring(0, 16), LEADER))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("sent 0");
    }
}
