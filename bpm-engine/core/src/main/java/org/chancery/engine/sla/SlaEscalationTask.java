package org.chancery.engine.sla;

import java.time.InstantSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records expired limits and pauses. When nothing is due, it costs one index lookup. */
public record SlaEscalationTask(TransactionRunner transactions, InstantSource clock) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(SlaEscalationTask.class);

    /** Many cases become due at closing time, and must not starve other background tasks. */
    private static final int BATCH_SIZE = 200;

    @Override
    public void run() {
        transactions
                .run(connection -> new SlaClockRepository(connection).findDue(clock.instant(), BATCH_SIZE))
                .forEach(this::catchUp);
    }

    private void catchUp(String number) {
        try {
            transactions.run(connection -> {
                CaseEntity caseEntity =
                        new CaseRepository(connection).findByNumber(number).orElseThrow();
                if (new CaseSlaClock(connection, number, caseEntity.rootId(), clock.instant()).catchUp()) {
                    CaseExtension.installed().forEach(module -> module.onCaseChanged(number, clock));
                }
                return number;
            });
        } catch (EngineException.Failed e) { // it stays at the head of the queue and must not block the others
            LOG.error("Could not update the clock of case {}; will retry", number, e);
        }
    }
}
