package org.chancery.engine.documents;

import java.sql.Connection;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService.InternalStatus;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.sql.Jdbc;

/** Stores each organisation's internal status for a case in {@code CH_INTERNAL_STATUS}. */
record InternalStatusStore(DocumentContext context, WriteRateLimiter rateLimiter) {

    private static final String BY_KEY = " where CASE_NUMBER_ = ? and ORG_ = ?";

    /** An ended case has no internal status. */
    InternalStatus get(Connection connection, CaseViewer staff) {
        return Jdbc.query(
                        connection,
                        "select STATUS_ from CH_INTERNAL_STATUS" + BY_KEY,
                        row -> InternalStatus.valueOf(row.getString(1)),
                        staff.caseNumber(),
                        staff.actor().organisation())
                .stream()
                .filter(status -> staff.file().endedAt().isEmpty())
                .findFirst()
                .orElse(InternalStatus.NONE);
    }

    void set(Actor actor, String number, InternalStatus status) {
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            CaseViewer staff =
                    context.lockCase(connection, actor, number).requireStaff().requireOpen();
            if (get(connection, staff) == status) {
                return;
            }
            rateLimiter.acquire(actor.personId(), 1);
            Object[] row = {status, number, actor.organisation()};
            if (Jdbc.update(connection, "update CH_INTERNAL_STATUS set STATUS_ = ?" + BY_KEY, row) == 0) {
                Jdbc.update(
                        connection,
                        "insert into CH_INTERNAL_STATUS (STATUS_, CASE_NUMBER_, ORG_) values (?, ?, ?)",
                        row);
            }
            context.recordWithoutCase(connection, "internal-status");
        });
    }
}
