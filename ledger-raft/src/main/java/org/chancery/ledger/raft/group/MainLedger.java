package org.chancery.ledger.raft.group;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.voter.VoterSlot;

/** One voter's view of the main ledger, which alone has side ledgers and a roster. */
final class MainLedger extends VoterLedger {

    private final DefaultConsortium consortium;

    MainLedger(VoterSlot slot, LocalVoterGroup group) {
        super(slot, slot.dispatcher(), group, new DefaultSideLedgerService(slot, group));
        consortium = new DefaultConsortium(slot, group);
    }

    @Override
    public AppendResult append(LedgerEntry entry, long term) {
        return consortium.appendChecked(List.of(entry), term, () -> super.append(entry, term));
    }

    @Override
    public List<AppendResult> append(List<LedgerEntry> entries, long term) {
        return consortium.appendChecked(entries, term, () -> super.append(entries, term));
    }

    /** Appends without the precheck. Every voter still validates the entry. */
    AppendResult appendUnchecked(LedgerEntry entry, long term) {
        return super.append(entry, term);
    }

    @Override
    public Optional<Consortium> consortium() {
        return Optional.of(consortium);
    }

    /** Records a new roster, and checks that this node is on the one in force. Call it periodically. */
    void reconcileRoster(LedgerNodeConfig config, Clock clock) {
        consortium.recordNewRoster(config, this, clock);
        consortium.leaveLeadIfUnlisted(this);
    }
}
