package org.chancery.ledger.raft.storage;

import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Reports to Raft how far a voter's store is durable. It lists no files, since peers copy leaves instead. */
record AppliedSnapshotInfo(TermIndex termIndex) implements SnapshotInfo {

    @Override
    public TermIndex getTermIndex() {
        return termIndex;
    }

    @Override
    public List<FileInfo> getFiles() {
        return List.of();
    }
}
