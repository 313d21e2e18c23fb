package org.chancery.ledger.raft.storage;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a snapshot installation by repeating the leader's notification locally.
 *
 * <p>Ratis 3.3.0 loads a copied snapshot only when the next notification arrives, and rejects all entries and reads
 * until then. If the leader fails first, its successor may send no notification, or one that Ratis rejects because that
 * leader's log starts earlier. The voter would then stay out of the quorum. Raft treats the repeated notification like
 * any duplicate message.
 */
final class SnapshotInstallCompleter {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstallCompleter.class);

    /** Well below an election timeout, so that a voter normally loads its snapshot before it can become a candidate. */
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RaftServer.Division group;
    private final InstallSnapshotRequestProto.Builder notification = InstallSnapshotRequestProto.newBuilder();

    /** Must be called while Raft handles the leader's notification, which contained {@code firstAvailable}. */
    SnapshotInstallCompleter(RaftServer.Division group, TermIndex firstAvailable) {
        this.group = group;
        notification
                .setNotification(NotificationProto.newBuilder().setFirstAvailableTermIndex(firstAvailable.toProto()))
                .getServerRequestBuilder()
                .setReplyId(group.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(group.getMemberId().getGroupId()));
        useLatestLeader();
    }

    /** Repeats the notification in the background until {@code done} is true. */
    void start(BooleanSupplier done) {
        Thread.ofPlatform().daemon().name("snapshot-install").start(() -> {
            LockSupport.parkNanos(RETRY_DELAY_NANOS);
            while (!done.getAsBoolean()) {
                repeatNotification();
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
            }
        });
    }

    private void repeatNotification() {
        useLatestLeader();
        try {
            group.getRaftServer().installSnapshot(notification.build());
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} has not loaded its snapshot yet", group.getMemberId(), e);
        }
    }

    /** During an election the previous sender is kept. Raft ignores it if the term has ended. */
    private void useLatestLeader() {
        synchronized (group) { // Raft sets a leader only under this lock
            long term = group.getInfo().getCurrentTerm(); // first: a candidate clears the leader, then raises the term
            RaftPeerId leader = group.getInfo().getLeaderId();
            if (leader != null) {
                notification.setLeaderTerm(term);
                notification.getServerRequestBuilder().setRequestorId(leader.toByteString());
            }
        }
    }
}
