package org.chancery.engine.deadline;

import java.time.InstantSource;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.notice.Herald;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records that limits are over and that pauses have run out. With nothing to do it is one look into an index. */
public record Escalation(Transactions transactions, InstantSource clock) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Escalation.class);

    /** At closing time many fall due at once; other rounds must get their turn meanwhile. */
    private static final int AT_A_TIME = 200;

    @Override
    public void run() {
        transactions
                .run(connection -> new ClockTable(connection).due(clock.instant(), AT_A_TIME))
                .forEach(this::catchUp);
    }

    private void catchUp(String number) {
        try {
            transactions.run(connection -> {
                CaseFile file = new CaseTable(connection).byNumber(number).orElseThrow();
                if (new CaseClock(connection, number, file.rootId(), clock.instant()).catchUp()) {
                    Herald.ofChange(number, clock);
                }
                return number;
            });
        } catch (EngineException.Failed e) { // it stays the first in line, and must not keep the others waiting
            LOG.error("Could not update the clock of case {}; will retry", number, e);
        }
    }
}
