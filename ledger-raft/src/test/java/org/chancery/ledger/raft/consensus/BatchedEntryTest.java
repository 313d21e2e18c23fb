package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.TransactionContext;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Raft entries that contain several records. */
class BatchedEntryTest {

    private static final long TERM = 3;
    private static final long INDEX = 5;

    @TempDir
    private Path directory;

    private final LeafDispatcher delivery = new LeafDispatcher();
    private final UUID first = UUID.randomUUID();
    private final UUID second = UUID.randomUUID();
    private final UUID last = UUID.randomUUID();

    private LedgerStateMachine machine(LogStore store) {
        return new LedgerStateMachine(
                store,
                NodeAndKeyObserver.NONE,
                delivery,
                query -> CompletableFuture.failedFuture(new IOException("nobody asks")),
                () -> {},
                (peer, request) -> {
                    throw new IOException("there is no peer");
                },
                broken -> {
                    throw broken;
                });
    }

    private static void apply(LedgerStateMachine machine, EntryProposal... proposals) {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setIndex(INDEX)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ProposalBatch.encode(List.of(proposals))))
                .build();
        machine.applyTransaction(TransactionContext.newBuilder()
                        .setServerRole(RaftPeerRole.FOLLOWER)
                        .setStateMachine(machine)
                        .setLogEntry(entry)
                        .build())
                .join();
    }

    private static EntryProposal proposal(UUID id, long decidedIn) {
        return new EntryProposal(decidedIn, VoterGroupFixture.entry(id));
    }

    @Test
    void eachProposalIsValidatedSeparately() throws Exception {
        try (LogStore store = LogStore.open(directory)) {
            PendingAppend good = delivery.register(first, new AtomicBoolean());
            PendingAppend stale = delivery.register(second, new AtomicBoolean());
            PendingAppend repeated = delivery.register(last, new AtomicBoolean());
            store.append(last, 2, 4, VoterGroupFixture.entry(last).publicPart(), new byte[0]);
            apply(machine(store), proposal(first, TERM), proposal(second, TERM - 1), proposal(last, TERM));
            assertThat(good.await(0)).isEqualTo(new AppendResult(first, 1, TERM));
            assertThatThrownBy(stale::result).isInstanceOf(LedgerException.StaleTerm.class);
            assertThat(repeated.await(0)).isEqualTo(new AppendResult(last, 0, 2));
            assertThat(store.head().size()).isEqualTo(2);
            assertThat(store.lastApplied()).isEqualTo(new LogStore.RaftPosition(TERM, INDEX));
        }
    }

    /** Ratis leaks the permit of a request that is rejected just before it enters the log. */
    @Test
    void abandonedProposalIsRejectedBeforeTakingAPermit() throws Exception {
        try (LogStore store = LogStore.open(directory)) {
            PendingAppend withdrawn = delivery.register(first, new AtomicBoolean());
            delivery.register(second, new AtomicBoolean());
            assertThat(startTransaction(machine(store), proposal(first, TERM), proposal(second, TERM))
                            .getException())
                    .isNull();
            withdrawn.withdraw();
            assertThat(startTransaction(machine(store), proposal(first, TERM), proposal(second, TERM))
                            .getException())
                    .isInstanceOf(ProposalBatcher.WithdrawnException.class);
            assertThat(startTransaction(machine(store), proposal(last, TERM)).getException())
                    .isInstanceOf(ProposalBatcher.WithdrawnException.class);
        }
    }

    private static TransactionContext startTransaction(LedgerStateMachine machine, EntryProposal... proposals)
            throws IOException {
        return machine.startTransaction(RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(RaftPeerId.valueOf("voter-1"))
                .setGroupId(RaftGroupId.randomId())
                .setCallId(1)
                .setMessage(Message.valueOf(ProposalBatch.encode(List.of(proposals))))
                .setType(RaftClientRequest.writeRequestType())
                .build());
    }

    /** Crashes after zero to three records. Reapplying the entry adds only the missing leaves. */
    @Test
    void entryThatWasAppliedInPartIsAppliedAgain() {
        List<UUID> ids = List.of(first, second, last);
        for (int done = 0; done <= ids.size(); done++) {
            Path store = directory.resolve("after-" + done);
            try (LogStore crashed = LogStore.open(store)) {
                ids.subList(0, done)
                        .forEach(id -> crashed.appendCopy(
                                id,
                                TERM,
                                VoterGroupFixture.entry(id).publicPart(),
                                VoterGroupFixture.entry(id).privatePart()));
                assertThat(crashed.lastApplied().index()).isNegative();
            }
            try (LogStore reopened = LogStore.open(store)) {
                apply(
                        machine(reopened),
                        ids.stream().map(id -> proposal(id, TERM)).toArray(EntryProposal[]::new));
                assertThat(reopened.leaves(0, 9)).extracting(leaf -> leaf.id()).containsExactlyElementsOf(ids);
                assertThat(reopened.leaves(0, 9)).allMatch(leaf -> leaf.term() == TERM);
                assertThat(reopened.lastApplied()).isEqualTo(new LogStore.RaftPosition(TERM, INDEX));
            }
        }
    }
}
