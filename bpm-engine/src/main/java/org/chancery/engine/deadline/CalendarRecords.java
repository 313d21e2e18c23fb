package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.InstantSource;
import org.chancery.engine.Counting;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;

/**
 * Has the ledger tell, in full, each year's calendar by which this node counts, unless it is the one that was told last:
 * transition {@code calendar-set}, of no case. So log and witnesses sign it, whether it was shipped or is the office's.
 */
public record CalendarRecords(Transactions transactions, InstantSource clock) {

    /** By year, the hash that was told last. */
    private static final String REGISTER = "chancery.calendar";

    /** For a node that has come to lead. */
    public void tell(Counting counting) {
        transactions.run(connection -> {
            counting.years().forEach((year, days) -> tell(connection, year, days));
            return counting;
        });
    }

    private void tell(Connection connection, int year, Counting.Excerpt days) {
        RegisterTables told = new RegisterTables(connection);
        String key = String.valueOf(year);
        String hash = days.years().get(year);
        if (told.find(REGISTER, key).filter(hash::equals).isPresent()) {
            return;
        }
        if (!told.enter(REGISTER, key, hash)) {
            told.replace(REGISTER, key, hash);
        }
        Transition set = new Transition("calendar-set", clock.instant()).with("provisional", days.provisional());
        CaseTransitions.annotate(connection, ClockRecord.telling(set, days));
    }
}
