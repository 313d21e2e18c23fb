package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import org.chancery.engine.persistence.CaseRepository;

/** Stores a notice at the end of the transaction, so that it follows the acknowledgement of a new case. Identical notices in one transaction are sent once. */
record NoticeListener(String caseNumber, Map<String, String> texts, Instant at) implements CaseCommitListener {

    @Override
    public void beforeCommit(Connection connection) {
        NotificationRepository notifications = new NotificationRepository(connection);
        new CaseRepository(connection)
                .findByNumber(caseNumber)
                .filter(file -> !file.isExOfficio())
                .ifPresent(file -> notifications.addNotice(file, texts, at));
    }
}
