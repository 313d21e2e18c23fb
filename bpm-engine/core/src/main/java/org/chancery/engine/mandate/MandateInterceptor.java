package org.chancery.engine.mandate;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;

/**
 * Replaces the caller of a method that {@link AllowsAgents} by the applicant whom they represent. It checks the mandate
 * in every call, so no session, token or open page keeps a right that has ended. Someone who has recovered
 * an account with a mailbox or SIM card alone does not count as its earlier owner here. Thread-safe.
 */
public record MandateInterceptor(
        TransactionRunner transactions, MandatePolicy mandates, RecoveredAccountPolicy recoveries, ServiceInvoker next)
        implements ServiceInvoker {

    @Override
    public Object invoke(ServiceCall call) {
        if (!call.method().isAnnotationPresent(AllowsAgents.class)
                || !(call.arguments().getFirst() instanceof Actor user && user.belongsToPublic())) {
            return next.invoke(call);
        }
        List<Object> arguments = new ArrayList<>(call.arguments());
        arguments.set(
                0,
                transactions.run(connection -> findCase(connection, call)
                        .map(file -> {
                            recoveries.requireAccess(connection, user, file);
                            return mandates.resolve(connection, user, file);
                        })
                        .orElse(user)));
        return next.invoke(new ServiceCall(call.service(), call.method(), arguments));
    }

    /** Returns the case of a call whose second argument is a case number, or the id of an open task. */
    public static Optional<CaseEntity> findCase(Connection connection, ServiceCall call) {
        CaseRepository cases = new CaseRepository(connection);
        String id = (String) call.arguments().get(1);
        if (!call.method().getParameters()[1].isAnnotationPresent(RouteById.class)) {
            return cases.findSummary(id);
        }
        String sql = "select e.ROOT_PROC_INST_ID_ from ACT_RU_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.PROC_INST_ID_"
                + " where t.ID_ = ?";
        return cases.findByRoots(Jdbc.strings(connection, sql, id)).stream().findFirst();
    }
}
