package org.chancery.ledger.raft.consensus;

import java.util.List;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.Violation;

/** Decides which committed records become leaves. Called under the apply lock, in log order. */
public interface EntryFilter {

    /** Accepts everything, for a ledger that cannot have a roster. */
    EntryFilter NONE = new EntryFilter() {
        @Override
        public boolean isActive() {
            return false;
        }

        @Override
        public Optional<Rejection> findFirstInvalid(List<LedgerEntry> records, long term, ByteString raftEntry) {
            return Optional.empty();
        }

        @Override
        public boolean acceptsCopy(Leaf leaf, String leader) {
            return true;
        }
    };

    /** @param position of the invalid record in its Raft entry */
    record Rejection(int position, Violation violation) {}

    /** Returns whether the ledger has a roster. */
    boolean isActive();

    /** Validates a Raft entry's records, up to the first invalid one. The caller must store all those before it. */
    Optional<Rejection> findFirstInvalid(List<LedgerEntry> records, long term, ByteString raftEntry);

    /** Validates a leaf from the leader's store. The caller must store it if it is accepted. */
    boolean acceptsCopy(Leaf leaf, String leader);
}
