package org.chancery.engine.notification;

import java.sql.Connection;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.task.TaskAuthorizationSession;

/** Creates a case's notifications at the end of a transaction, however often the case has changed in it. */
record CaseNotificationListener(String caseNumber, boolean submitted) implements CaseCommitListener {

    @Override
    public void beforeCommit(Connection connection) {
        new CaseNotifier(connection, TaskAuthorizationSession.files(), caseNumber, EngineTransaction.now())
                .notifyChanges(submitted);
    }
}
