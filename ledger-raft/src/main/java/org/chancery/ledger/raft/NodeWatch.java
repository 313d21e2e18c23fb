package org.chancery.ledger.raft;

import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;

/** Receives from the ledger's state machine, in log order, the events that may affect cluster nodes and keys. */
interface NodeWatch {

    /** A no-op observer, for groups without membership changes of their own. */
    NodeWatch NONE = new NodeWatch() {
        @Override
        public void begin(LogStore store) {}

        @Override
        public void read(long index, UUID id, byte[] publicPart) {}

        @Override
        public void voting(RaftConfigurationProto voters) {}
    };

    /** Called before the voter starts on this store and before anything is signed. */
    void begin(LogStore store);

    /** Called before the store appends an entry at this index; may be repeated after a crash. */
    void read(long index, UUID id, byte[] publicPart);

    /**
     * Called when the set of voters changes.
     *
     * @throws LedgerException.Unavailable if the change was not authorised; this voter must stop
     */
    void voting(RaftConfigurationProto voters);
}
