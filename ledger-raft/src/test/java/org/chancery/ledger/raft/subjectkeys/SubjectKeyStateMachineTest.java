package org.chancery.ledger.raft.subjectkeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a key erased during a chunked table transfer is in no copy that starts or ends afterwards. */
class SubjectKeyStateMachineTest {

    private static final ByteString PEER = ByteString.copyFromUtf8("voter-1");
    private static final String ERASED = subjectId(7);
    private static final String KEPT = subjectId(8);

    @TempDir
    Path directory;

    private SubjectKeyStateMachine machine;
    private ByteString othersTable = ByteString.EMPTY;
    private long index;

    /** Creates more keys than fit in one chunk. */
    @BeforeEach
    void fill() {
        VoterDirectory own = new VoterDirectory(directory);
        own.create();
        machine = new SubjectKeyStateMachine(own, (leader, request) -> othersTable);
        for (int i = 0; i < 3; i++) {
            SortedMap<String, byte[]> keys = new TreeMap<>();
            for (int subject = i * 50_000; subject < (i + 1) * 50_000; subject++) {
                keys.put(
                        subjectId(subject),
                        ByteBuffer.allocate(32).putInt(28, subject + 1).array());
            }
            apply(new SubjectKeyChange.Create(keys));
        }
    }

    private static String subjectId(int number) {
        return "p-%06d-of-a-person-with-a-long-pseudonym".formatted(number);
    }

    private void apply(SubjectKeyChange change) {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index++)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(change.encode()))
                .build();
        machine.applyTransaction(TransactionContext.newBuilder()
                        .setServerRole(RaftPeerRole.FOLLOWER)
                        .setStateMachine(machine)
                        .setLogEntry(entry)
                        .build())
                .join();
    }

    private ByteString query(ByteString request) {
        return machine.query(Message.valueOf(request)).join().getContent();
    }

    /** Copies the table from the state machine, running the callback after the first chunk. */
    private SubjectKeyTable copyTable(Runnable afterFirstChunk) throws IOException {
        int[] requests = {0};
        SubjectKeyTable copy = SubjectKeyTransfer.fetch(
                (leader, request) -> {
                    ByteString response = query(request);
                    if (++requests[0] == 1) {
                        afterFirstChunk.run();
                    }
                    return response;
                },
                PEER);
        assertThat(requests[0]).as("parts").isGreaterThan(1);
        return copy;
    }

    @Test
    void keyThatIsErasedBetweenTwoPartsIsNotBroughtBack() throws IOException {
        SubjectKeyTable copy = copyTable(() -> apply(new SubjectKeyChange.Erase(ERASED)));
        assertThat(copy.isErased(ERASED)).isTrue();
        assertThat(copy.find(KEPT)).isPresent();
        assertThat(copy.encode()).isEqualTo(machine.table().encode());
    }

    @Test
    void keyErasedInAnotherVotersTableIsNotRestored() throws IOException {
        SubjectKeyTable others = SubjectKeyTable.decode(machine.table().encode());
        others.apply(new SubjectKeyChange.Erase(ERASED), TermIndex.valueOf(2, index + 10));
        byte[] table = others.encode();
        // A single chunk: Raft index, total length, then all bytes.
        othersTable = ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES + table.length)
                .putLong(index + 10)
                .putLong(table.length)
                .put(table)
                .flip());
        SubjectKeyTable copy = copyTable(this::installSnapshot);
        assertThat(copy.isErased(ERASED)).isTrue();
        assertThat(copy.encode()).isEqualTo(table);
    }

    private void installSnapshot() {
        RoleInfoProto role = RoleInfoProto.newBuilder()
                .setFollowerInfo(FollowerInfoProto.newBuilder()
                        .setLeaderInfo(ServerRpcProto.newBuilder()
                                .setId(RaftPeerProto.newBuilder().setId(PEER))))
                .build();
        machine.notifyInstallSnapshotFromLeader(role, TermIndex.valueOf(2, index + 10))
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void copyOfASharedLedgersTableMustKeepEveryKeyThatMayNotBeErased() {
        SubjectKeyTable copy = SubjectKeyTable.decode(machine.table().encode());
        copy.apply(new SubjectKeyChange.Erase(ERASED), TermIndex.valueOf(1, index));

        assertThat(machine.table().isKeptBy(copy, ERASED::equals)).isTrue();
        assertThat(machine.table().isKeptBy(copy, KEPT::equals)).isFalse();
        assertThat(machine.table().isKeptBy(new SubjectKeyTable(), _ -> true)).isFalse();
        assertThat(copy.isKeptBy(machine.table(), _ -> true))
                .as("an erased key that returns")
                .isFalse();
    }
}
