package org.chancery.engine.spi.conformance;

import java.util.List;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.MemberScope;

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
}
