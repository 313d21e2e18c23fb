package org.chancery.ledger.raft;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a key erased during a chunked table transfer is in no copy that starts or ends afterwards. */
class PersonKeyMachineTest {

    private static final ByteString PEER = ByteString.copyFromUtf8("voter-1");
    private static final String ERASED = person(7);
    private static final String KEPT = person(8);

    @TempDir
    Path folder;

    private PersonKeyMachine machine;
    private ByteString othersTable = ByteString.EMPTY;
    private long index;

    /** Creates more keys than fit in one chunk. */
    @BeforeEach
    void fill() {
        VoterFolder own = new VoterFolder(folder);
        own.create();
        machine = new PersonKeyMachine(own, (leader, request) -> othersTable);
        for (int i = 0; i < 3; i++) {
            SortedMap<String, byte[]> keys = new TreeMap<>();
            for (int person = i * 50_000; person < (i + 1) * 50_000; person++) {
                keys.put(
                        person(person),
                        ByteBuffer.allocate(32).putInt(28, person + 1).array());
            }
            apply(new PersonKeyChange.Create(keys));
        }
    }

    private static String person(int number) {
        return "p-%06d-of-a-person-with-a-long-pseudonym".formatted(number);
    }

    private void apply(PersonKeyChange change) {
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

    private ByteString ask(ByteString request) {
        return machine.query(Message.valueOf(request)).join().getContent();
    }

    /** Copies the table from the state machine, running the callback after the first chunk. */
    private PersonKeyTable copied(Runnable afterTheFirstPart) throws IOException {
        int[] asked = {0};
        PersonKeyTable copy = PersonKeyCopy.from(
                (leader, request) -> {
                    ByteString answer = ask(request);
                    if (++asked[0] == 1) {
                        afterTheFirstPart.run();
                    }
                    return answer;
                },
                PEER);
        assertThat(asked[0]).as("parts").isGreaterThan(1);
        return copy;
    }

    @Test
    void aKeyThatIsErasedBetweenTwoPartsIsNotBroughtBack() throws IOException {
        PersonKeyTable copy = copied(() -> apply(new PersonKeyChange.Erase(ERASED)));
        assertThat(copy.erased(ERASED)).isTrue();
        assertThat(copy.find(KEPT)).isPresent();
        assertThat(copy.encode()).isEqualTo(machine.table().encode());
    }

    @Test
    void norOneWhoseErasureComesWithTheTableOfAnotherVoter() throws IOException {
        PersonKeyTable others = PersonKeyTable.decode(machine.table().encode());
        others.apply(new PersonKeyChange.Erase(ERASED), TermIndex.valueOf(2, index + 10));
        byte[] table = others.encode();
        // A single chunk: Raft index, total length, then all bytes.
        othersTable = ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES + table.length)
                .putLong(index + 10)
                .putLong(table.length)
                .put(table)
                .flip());
        PersonKeyTable copy = copied(this::takeOver);
        assertThat(copy.erased(ERASED)).isTrue();
        assertThat(copy.encode()).isEqualTo(table);
    }

    private void takeOver() {
        RoleInfoProto role = RoleInfoProto.newBuilder()
                .setFollowerInfo(FollowerInfoProto.newBuilder()
                        .setLeaderInfo(ServerRpcProto.newBuilder()
                                .setId(RaftPeerProto.newBuilder().setId(PEER))))
                .build();
        machine.notifyInstallSnapshotFromLeader(role, TermIndex.valueOf(2, index + 10))
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }
}
