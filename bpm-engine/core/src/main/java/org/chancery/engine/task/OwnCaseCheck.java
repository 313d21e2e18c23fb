package org.chancery.engine.task;

import java.sql.Connection;
import java.util.Set;
import org.chancery.engine.persistence.AppealRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;

/** Recognises an employee's own case, also if they take part in it with their private account. */
public final class OwnCaseCheck {

    private OwnCaseCheck() {}

    /** Returns whether the employee is the case's applicant, filer or party, or has been able to act for its applicant. Needs a transaction in any shard. */
    public static boolean isOwnCase(Connection connection, CaseEntity file, String employee) {
        Set<String> participants = new PartyRepository(connection).findParticipants(file);
        return participants.contains(employee)
                || TaskAuthorizationSession.current().accounts().findPrivateAccounts(employee).stream()
                        .anyMatch(account -> participants.contains(account)
                                || TaskAuthorizationSession.current()
                                        .mandates()
                                        .hasRepresented(connection, account, file));
    }

    /** Returns whether the case is an appeal, and the employee had taken part in the original when it was lodged. */
    public static boolean isRecused(Connection connection, String caseNumber, String employee) {
        AppealRepository appeals = new AppealRepository(connection);
        return appeals.find(caseNumber).isPresent()
                && (appeals.isRecused(caseNumber, employee)
                        || TaskAuthorizationSession.current().accounts().findPrivateAccounts(employee).stream()
                                .anyMatch(account -> appeals.isRecused(caseNumber, account)));
    }
}
