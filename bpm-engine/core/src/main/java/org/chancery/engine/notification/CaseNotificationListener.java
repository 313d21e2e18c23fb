package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.InstantSource;
import org.chancery.engine.task.TaskAuthorizationSession;

/** Creates a case's notifications at the end of a transaction, however often the case has changed in it. */
record CaseNotificationListener(String caseNumber, boolean submitted, InstantSource clock)
        implements CaseCommitListener {

    @Override
    public void beforeCommit(Connection connection) {
        new CaseNotifier(connection, TaskAuthorizationSession.files(), caseNumber, clock.instant())
                .notifyChanges(submitted);
    }
}
