package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.InstantSource;
import org.chancery.engine.Counting;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;

/**
 * Records each year of this node's calendar in full as a {@code calendar-set} transition without a case, unless it is
 * unchanged. The log and its witnesses thus sign both bundled and office-defined calendars.
 */
public record CalendarRecords(Transactions transactions, InstantSource clock) {

    /** The register of the last recorded hash per year. */
    private static final String REGISTER = "chancery.calendar";

    /** Records the calendar. Called when a node becomes leader. */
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
