package org.chancery.ledger.raft.voter;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.Violation;
import org.chancery.ledger.raft.consensus.EntryFilter;

/**
 * Closes a side ledger once the main ledger is shared, because no member could validate its entries.
 *
 * @param rebuilding whether this voter has started without a copy of it
 */
record SideLedgerFilter(BooleanSupplier shared, boolean rebuilding) implements EntryFilter {

    @Override
    public boolean isActive() {
        return shared.getAsBoolean();
    }

    @Override
    public Optional<Rejection> findFirstInvalid(List<LedgerEntry> records, long term, ByteString raftEntry) {
        return isActive() && !rebuilding && !records.isEmpty()
                ? Optional.of(new Rejection(0, new Violation(Violation.Rule.SHARED_CHANGE, "its ledger is closed")))
                : Optional.empty();
    }

    @Override
    public boolean acceptsCopy(Leaf leaf, String leader) {
        return rebuilding || !isActive();
    }
}
