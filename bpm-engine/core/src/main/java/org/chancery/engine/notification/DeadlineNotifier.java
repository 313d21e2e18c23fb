package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.ToIntFunction;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;

/**
 * A background task that reminds people of their next actions, and tells applicants when the office has missed a date.
 * Each batch is one record without a case.
 */
public record DeadlineNotifier(TransactionRunner transactions, DeploymentResourceCache files, InstantSource clock)
        implements Runnable {

    /** Limits the case rows locked per record, because many deadlines expire together at closing time. */
    private static final int BATCH_SIZE = 100;

    /** Prevents starving other background tasks. */
    private static final int MAX_BATCHES_PER_RUN = 10;

    @Override
    public void run() {
        runBatches("delays-notified", this::notifyDelays);
        runBatches("reminders-due", this::remind);
    }

    /** @param batch returns the number of cases that it has changed */
    private void runBatches(String type, ToIntFunction<Connection> batch) {
        int count = BATCH_SIZE;
        for (int records = 0; count == BATCH_SIZE && records < MAX_BATCHES_PER_RUN; records++) {
            count = transactions.run(connection -> {
                int cases = batch.applyAsInt(connection);
                if (cases > 0) {
                    CaseEventRecorder.annotate(
                            connection, new BusinessTransition(type, clock.instant()).with("count", cases));
                }
                return cases;
            });
        }
    }

    private int notifyDelays(Connection connection) {
        NotificationRepository notifications = new NotificationRepository(connection);
        Instant now = clock.instant();
        int notified = 0;
        for (String number : notifications.findOverdueCases(now, BATCH_SIZE)) {
            notifications.lockCase(number);
            if (notifications.isOverdue(number, now)) { // the case may have been decided concurrently
                new CaseNotifier(connection, files, number, now).notifyApplicant(Kind.LATE);
                notified++;
            }
        }
        return notified;
    }

    private int remind(Connection connection) {
        NotificationRepository notifications = new NotificationRepository(connection);
        Instant now = clock.instant();
        List<String> numbers = notifications.findCasesToRemind(now, BATCH_SIZE);
        for (String number : numbers) {
            notifications.lockCase(number);
            new CaseNotifier(connection, files, number, now).remind();
        }
        return numbers.size();
    }
}
