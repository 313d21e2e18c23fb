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

/** A round: tells applicants that the date they were told has passed. Many share a record, which is of no case. */
public record MissedDates(Transactions transactions, InstantSource clock) implements Runnable {

    /** Promises end at closing time, all at once; their cases' rows are held while the record is made. */
    private static final int AT_ONCE = 100;

    /** Then the other rounds have their turn. */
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
            if (notices.isOverdue(number, last.number(), now)) { // it may have been decided this moment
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
