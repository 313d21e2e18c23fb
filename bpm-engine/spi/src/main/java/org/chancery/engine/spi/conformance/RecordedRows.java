package org.chancery.engine.spi.conformance;

import java.util.List;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.Violation;

/** A record that an organisation has executed on a shared ledger, with the rows before and after it. It is untrusted input. */
public interface RecordedRows {
    List<ParsedTransition> events();

    /** Returns the rows of a table that the record changes. Those that it only locks, archives or restores are left out. */
    List<RowChange> changes(String table);

    /** Returns any row, changed or not. Both its sides are empty if it does not exist. */
    RowChange find(String table, Object... key);

    /** Returns the number of an event's case; empty if it has none. */
    String caseNumber(ParsedTransition event);

    /** Returns what the organisation that has executed the record owns. */
    MemberScope executor();

    /** Returns whether that organisation owns the case. */
    boolean ownsCase(String number);

    /** Requires the roster's approval of a change, which is the text of its line after {@code approve}. */
    default void requireApproved(String change) throws InvalidRecordException {
        InvalidRecordException.require(executor().isApproved(change), Violation.Rule.APPROVAL, "approve " + change);
    }

    /**
     * Requires that the custodian of a register or book belongs to the executor, or that the roster trusts the event's service
     * with it. No rule can recompute everything that a step writes.
     */
    default void requireWriter(ParsedTransition event, String store, String custodian) throws InvalidRecordException {
        if (!executor().ownsDepartment(custodian)) {
            requireApproved("writer " + store + " "
                    + find("CH_CASE", caseNumber(event)).row().text("SERVICE_"));
        }
    }
}
