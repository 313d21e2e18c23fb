package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader contacts a node that is still starting the Raft group. See {@code SnapshotNotificationGuard}. */
@Tag(Suite.CLUSTER)
class SlowGroupStartIT {

    private final RaftGroupId group = RaftGroupId.randomId();

    @TempDir
    Path temp;

    @AfterEach
    void removeHook() {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    }

    @Test
    void nodeBecomesVoterAfterSnapshotNotificationsArriveBeforeItsLogIsOpen() throws IOException {
        AtomicInteger heartbeats = countHeartbeatsTo("voter-3");
        try (LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/slow-start", temp)) {
            nodes.start("voter-1", "voter-2", "voter-3");
            List<String> founders = List.of("voter-1", "voter-2");
            for (String id : founders) {
                RaftVoter founder = voter(nodes, id);
                RaftGroup peers = RaftGroup.valueOf(group, founder.membership().peers(founders));
                founder.join(new RaftVoter.GroupSpec("side", peers, new BaseStateMachine()));
            }

            // Ratis opens the log after initialize(). The leader sends one heartbeat after each notification.
            RaftVoter newcomer = voter(nodes, "voter-3");
            newcomer.join(new RaftVoter.GroupSpec("side", RaftGroup.valueOf(group), new BaseStateMachine() {
                @Override
                public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage) throws IOException {
                    super.initialize(server, id, storage);
                    VoterGroupFixture.await("three snapshot notifications", () -> heartbeats.get() >= 3);
                }
            }));

            VoterGroupFixture.await(
                    "voter-3 to become a voter",
                    () -> newcomer.division(group)
                                    .getRaftConf()
                                    .getCurrentPeers()
                                    .size()
                            == 3);
        }
    }

    private AtomicInteger countHeartbeatsTo(String node) {
        AtomicInteger count = new AtomicInteger();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (local, remote, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto append) {
                RaftRpcRequestProto request = append.getServerRequest();
                if (request.getRaftGroupId().getId().equals(group.toByteString())
                        && request.getReplyId().toStringUtf8().equals(node)) {
                    count.incrementAndGet();
                }
            }
            return true;
        });
        return count;
    }

    private static RaftVoter voter(LedgerClusterFixture nodes, String id) {
        return nodes.get(id).slot(id).requireRunning().voter();
    }
}
