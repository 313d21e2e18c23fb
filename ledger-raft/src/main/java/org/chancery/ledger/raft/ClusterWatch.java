package org.chancery.ledger.raft;

import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.chancery.ledger.log.LogStore;

/** Applies membership and log key changes from the log on a cluster node. */
record ClusterWatch(MemberRoster nodes, KeySuccession keys) implements NodeWatch {

    @Override
    public void begin(LogStore store) {
        keys.begin(store);
    }

    @Override
    public void read(long index, UUID id, byte[] publicPart) {
        keys.read(index, id, publicPart);
        nodes.read(publicPart);
    }

    @Override
    public void voting(RaftConfigurationProto voters) {
        nodes.voting(voters);
    }
}
