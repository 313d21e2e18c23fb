package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user of a follower's node waits until it has applied their change. */
@Tag(Suite.CLUSTER)
class CommitAnnouncementIT {

    private static final int COMMITS = 30;

    @AfterEach
    void removeHook() {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    }

    @Test
    void followersLearnOfACommitBeforeTheNextHeartbeat(@TempDir Path temp) {
        try (LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/announce", temp)) {
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(COMMITS);
            AtomicInteger idleHeartbeats = countRequests(nodes.get("voter-1")
                    .slot("voter-1")
                    .requireRunning()
                    .voter()
                    .membership()
                    .subjectKeyGroup());

            for (int i = 0; i < COMMITS; i++) {
                nodes.append(1);
                nodes.awaitEqualHeads();
            }

            assertThat(idleHeartbeats.get() / 2).as("heartbeats per follower").isLessThan(COMMITS * 2 / 3);
        }
    }

    private static AtomicInteger countRequests(RaftGroupId group) {
        AtomicInteger count = new AtomicInteger();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (local, remote, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto append
                    && append.getServerRequest().getRaftGroupId().getId().equals(group.toByteString())) {
                count.incrementAndGet();
            }
            return true;
        });
        return count;
    }
}
