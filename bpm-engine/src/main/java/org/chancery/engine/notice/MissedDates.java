package org.chancery.engine.notice;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.chancery.engine.Notices.Kind;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.notice.NoticeTable.Told;

/**
 * A background task that notifies applicants when an announced date has passed. Each batch is one record without a
 * case.
 */
public record MissedDates(Transactions transactions, InstantSource clock) implements Runnable {

    /** Limits the case rows locked per record, because many deadlines expire together at closing time. */
    private static final int AT_ONCE = 100;

    /** Prevents starving other background tasks. */
    private static final int RECORDS_A_ROUND = 10;

    @Override
    public void run() {
        int told = AT_ONCE;
        for (int records = 0; told == AT_ONCE && records < RECORDS_A_ROUND; records++) {
            told = transactions.run(this::tell);
        }
    }

    private int tell(Connection connection) {
        NoticeTable notices = new NoticeTable(connection);
        Instant now = clock.instant();
        int told = 0;
        for (String number : notices.overdue(now, AT_ONCE)) {
            Optional<Instant> paused = notices.hold(number);
            Told last = notices.last(number);
            if (notices.isOverdue(number, last.number(), now)) { // recheck: the case may have been decided concurrently
                CaseFile file = new CaseTable(connection).byNumber(number).orElseThrow();
                notices.add(file, last.next(Kind.LATE, file, paused), now, Herald.officesDate(file, now));
                told++;
            }
        }
        if (told > 0) {
            CaseTransitions.annotate(connection, new Transition("delays-told", now).with("count", told));
        }
        return told;
    }
}
