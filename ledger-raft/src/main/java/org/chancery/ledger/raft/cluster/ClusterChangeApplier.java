package org.chancery.ledger.raft.cluster;

import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.keys.ClusterLogKeyManager;
import org.chancery.ledger.raft.voter.MembershipObserver;

/** Applies membership and log key changes from the log on a cluster node. */
public record ClusterChangeApplier(DefaultClusterMembership nodes, ClusterLogKeyManager keys)
        implements MembershipObserver {

    @Override
    public void onOpen(LogStore store) {
        keys.onOpen(store);
    }

    @Override
    public void onEntry(long index, UUID id, byte[] publicPart) {
        keys.onEntry(index, id, publicPart);
        nodes.onEntry(publicPart);
    }

    @Override
    public void onConfiguration(RaftConfigurationProto voters) {
        nodes.onConfiguration(voters);
    }

    @Override
    public boolean isStandby(String member) {
        return nodes.isStandby(member);
    }
}
