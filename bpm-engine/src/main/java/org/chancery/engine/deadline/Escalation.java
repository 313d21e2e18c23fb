package org.chancery.engine.deadline;

import java.time.InstantSource;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.notice.Herald;

/** Records that limits are over and that pauses have run out. With nothing to do it is one look into an index. */
public record Escalation(Transactions transactions, InstantSource clock) implements Runnable {

    /** At closing time many fall due at once; other rounds must get their turn meanwhile. */
    private static final int AT_A_TIME = 200;

    @Override
    public void run() {
        transactions
                .run(connection -> new ClockTable(connection).due(clock.instant(), AT_A_TIME))
                .forEach(number -> transactions.run(connection -> {
                    CaseFile file = new CaseTable(connection).byNumber(number).orElseThrow();
                    new CaseClock(connection, number, file.rootId(), clock.instant()).catchUp();
                    Herald.ofChange(number, clock); // of a pause that has run out
                    return number;
                }));
    }
}
