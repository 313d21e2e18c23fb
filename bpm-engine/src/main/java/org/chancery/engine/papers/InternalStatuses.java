package org.chancery.engine.papers;

import java.sql.Connection;
import org.chancery.engine.Actor;
import org.chancery.engine.Papers.InternalStatus;
import org.chancery.engine.casefile.Sql;

/** Stores each organisation's internal status for a case in {@code CH_INTERNAL_STATUS}. */
record InternalStatuses(Folders folders, Pace pace) {

    private static final String OWN = " where CASE_NUMBER_ = ? and ORG_ = ?";

    /** An ended case has no internal status. */
    InternalStatus of(Connection connection, Reader staff) {
        return Sql.ask(
                        connection,
                        "select STATUS_ from CH_INTERNAL_STATUS" + OWN,
                        row -> InternalStatus.valueOf(row.getString(1)),
                        staff.number(),
                        staff.actor().organisation())
                .stream()
                .filter(status -> staff.file().endedAt().isEmpty())
                .findFirst()
                .orElse(InternalStatus.NONE);
    }

    void set(Actor actor, String number, InternalStatus status) {
        folders.act(actor, Folders.actId(), connection -> {
            Reader staff =
                    folders.alone(connection, actor, number).requireStaff().requireOpen();
            if (of(connection, staff) == status) {
                return;
            }
            pace.take(actor.personId(), 1);
            Object[] row = {status, number, actor.organisation()};
            if (Sql.change(connection, "update CH_INTERNAL_STATUS set STATUS_ = ?" + OWN, row) == 0) {
                Sql.change(
                        connection,
                        "insert into CH_INTERNAL_STATUS (STATUS_, CASE_NUMBER_, ORG_) values (?, ?, ?)",
                        row);
            }
            folders.tellOfNoCase(connection, "internal-status");
        });
    }
}
