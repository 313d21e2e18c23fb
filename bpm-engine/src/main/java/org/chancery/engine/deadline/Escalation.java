package org.chancery.engine.deadline;

import java.time.InstantSource;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.notice.Herald;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records expired limits and pauses. When nothing is due, it costs one index lookup. */
public record Escalation(Transactions transactions, InstantSource clock) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Escalation.class);

    /** Many cases become due at closing time, and must not starve other background tasks. */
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
        } catch (EngineException.Failed e) { // it stays at the head of the queue and must not block the others
            LOG.error("Could not update the clock of case {}; will retry", number, e);
        }
    }
}
