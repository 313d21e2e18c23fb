package org.chancery.engine.spi.cases;

import java.sql.Connection;
import org.chancery.ledger.MemberScope;

/**
 * SQL conditions that limit a background task to the rows of this node's organisation. Each starts with {@code and}, and
 * is empty unless the ledger is shared.
 */
public final class OwnedRows {
    private OwnedRows() {}

    /** @param number an expression for the number of a case that is not archived */
    public static String andCase(Connection connection, String number) {
        return andCase(EngineTransaction.of(connection).memberScope(), "NUMBER_", number);
    }

    /** @param instance an expression for the id of a running process instance, which another may have called */
    public static String andProcessInstance(Connection connection, String instance) {
        return andCase(EngineTransaction.of(connection).memberScope(), "ROOT_ID_", rootOf(instance));
    }

    /** @param service an expression for a service's key */
    public static String andService(Connection connection, String service) {
        MemberScope scope = EngineTransaction.of(connection).memberScope();
        return scope.isShared() ? " and " + scope.serviceCondition(service) : "";
    }

    /** @param department an expression for a department's code */
    public static String andDepartment(Connection connection, String department) {
        MemberScope scope = EngineTransaction.of(connection).memberScope();
        return scope.isShared() ? " and " + scope.departmentCondition(department) : "";
    }

    /** @param person an expression for a person's id. Whoever is not staff belongs to the portal. */
    public static String andPerson(Connection connection, String person) {
        return andDepartment(connection, "coalesce(" + staffDepartment(person) + ", 'public')");
    }

    /** Returns an expression for the department of a member of staff; NULL for anyone else. */
    public static String staffDepartment(String person) {
        return "(select own.ORG_ from CH_STAFF own where own.PERSON_ID_ = " + person + ")";
    }

    /** Returns whether this node's organisation owns a case, which may be archived. */
    public static boolean ownsCase(Connection connection, String number) {
        EngineTransaction transaction = EngineTransaction.of(connection);
        MemberScope scope = transaction.memberScope();
        return !scope.isShared()
                || transaction
                        .cases()
                        .findByNumber(number)
                        .map(file -> scope.ownsService(file.service()))
                        .orElse(scope.isPortal());
    }

    /** For {@code ACT_RU_JOB}. A timer that opens cases belongs to its service. */
    public static String andJob(MemberScope scope) {
        return scope.isShared()
                ? " and "
                        + scope.serviceCondition("coalesce((select own.SERVICE_ from CH_CASE own where own.ROOT_ID_ = "
                                + rootOf("ACT_RU_JOB.PROCESS_INSTANCE_ID_") + "), ACT_RU_JOB.PROCESS_DEF_KEY_)")
                : "";
    }

    private static String rootOf(String instance) {
        return "(select run.ROOT_PROC_INST_ID_ from ACT_RU_EXECUTION run where run.ID_ = " + instance + ")";
    }

    private static String andCase(MemberScope scope, String column, String value) {
        return scope.isShared()
                ? " and exists (select 1 from CH_CASE own where own." + column + " = " + value + " and "
                        + scope.serviceCondition("own.SERVICE_") + ")"
                : "";
    }
}
