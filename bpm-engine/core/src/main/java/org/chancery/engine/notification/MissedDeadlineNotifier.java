package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.notification.NotificationRepository.NotifiedState;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;

/**
 * A background task that notifies applicants when an announced date has passed. Each batch is one record without a
 * case.
 */
public record MissedDeadlineNotifier(TransactionRunner transactions, InstantSource clock) implements Runnable {

    /** Limits the case rows locked per record, because many deadlines expire together at closing time. */
    private static final int BATCH_SIZE = 100;

    /** Prevents starving other background tasks. */
    private static final int MAX_BATCHES_PER_RUN = 10;

    @Override
    public void run() {
        int notified = BATCH_SIZE;
        for (int records = 0; notified == BATCH_SIZE && records < MAX_BATCHES_PER_RUN; records++) {
            notified = transactions.run(this::notifyBatch);
        }
    }

    private int notifyBatch(Connection connection) {
        NotificationRepository notifications = new NotificationRepository(connection);
        Instant now = clock.instant();
        int notified = 0;
        for (String number : notifications.findOverdueCases(now, BATCH_SIZE)) {
            Optional<Instant> paused = notifications.lockCase(number);
            NotifiedState last = notifications.findLatest(number);
            if (notifications.isOverdue(
                    number, last.number(), now)) { // recheck: the case may have been decided concurrently
                CaseEntity file =
                        new CaseRepository(connection).findByNumber(number).orElseThrow();
                notifications.add(
                        file,
                        last.next(Kind.LATE, file, paused),
                        now,
                        CaseNotificationListener.officeDueDate(file, now));
                notified++;
            }
        }
        if (notified > 0) {
            CaseEventRecorder.annotate(
                    connection, new BusinessTransition("delays-notified", now).with("count", notified));
        }
        return notified;
    }
}
