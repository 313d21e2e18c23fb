package org.chancery.ledger.raft.consensus;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.log.LogStore;

/** A running voter's replica of one ledger: its Raft group, store and checkpoint signer. */
public record LedgerReplica(RaftVoter voter, RaftGroupId group, LogStore store, CheckpointSigner signer) {

    /** Returns the local Raft server's part of this group. */
    public RaftServer.Division division() {
        return voter.division(group);
    }

    /** Submits proposals to the local Raft server, which replies with an error if it is not the leader. */
    CompletableFuture<RaftClientReply> submit(ByteString proposals) throws IOException {
        return voter.submit(group, proposals, RaftClientRequest.writeRequestType());
    }
}
