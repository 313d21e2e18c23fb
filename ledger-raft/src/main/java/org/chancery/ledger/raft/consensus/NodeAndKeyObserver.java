package org.chancery.ledger.raft.consensus;

import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;

/** Receives from the ledger's state machine, in log order, the events that may affect cluster nodes and keys. */
public interface NodeAndKeyObserver {

    /** A no-op observer, for groups without membership changes of their own. */
    NodeAndKeyObserver NONE = new NodeAndKeyObserver() {
        @Override
        public void onOpen(LogStore store) {}

        @Override
        public void onEntry(long index, UUID id, byte[] publicPart) {}

        @Override
        public void onConfiguration(RaftConfigurationProto voters) {}
    };

    /** Called before the voter starts on this store and before anything is signed. */
    void onOpen(LogStore store);

    /** Called before the store appends an entry at this index; may be repeated after a crash. */
    void onEntry(long index, UUID id, byte[] publicPart);

    /**
     * Called when the set of voters changes.
     *
     * @throws LedgerException.Unavailable if the change was not authorised; this voter must stop
     */
    void onConfiguration(RaftConfigurationProto voters);
}
