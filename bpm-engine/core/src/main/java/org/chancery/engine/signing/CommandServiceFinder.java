package org.chancery.engine.signing;

import java.lang.reflect.Parameter;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.mandate.MandateInterceptor;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.TransactionRunner;

/** Finds the service whose case a command opens or concerns. On a shared ledger, that service's owner executes it. */
public record CommandServiceFinder(TransactionRunner transactions) {
    public Optional<String> findService(ServiceCall command) {
        List<Object> arguments = command.arguments();
        if (command.command().orElseThrow().value().startsWith("cases.start")) {
            return Optional.of((String) arguments.get(arguments.size() - 3)); // then the form and the idempotency key
        }
        return transactions.run(connection -> findCase(connection, command)
                .map(CaseEntity::service)
                .or(() -> findCaseOfItem(connection, command).map(_ -> "")));
    }

    static Optional<CaseEntity> findCase(Connection connection, ServiceCall command) {
        Parameter[] parameters = command.method().getParameters();
        return parameters.length > 1
                        && (parameters[1].isAnnotationPresent(RouteByCase.class)
                                || parameters[1].isAnnotationPresent(RouteById.class)
                                || parameters[1].getName().equals("caseNumber"))
                ? MandateInterceptor.findCase(connection, command)
                : findCaseOfItem(connection, command).flatMap(new CaseRepository(connection)::findSummary);
    }

    private static Optional<String> findCaseOfItem(Connection connection, ServiceCall command) {
        String name = command.command().orElseThrow().value();
        if (command.arguments().size() < 2 || !(command.arguments().get(1) instanceof String id)) {
            return Optional.empty();
        }
        return name.startsWith("erasures.")
                ? new ErasureRepository(connection).findById(id).map(ErasureService.Erasure::caseNumber)
                : CaseExtension.installed().stream()
                        .flatMap(module -> module.findCaseOfItem(connection, name, id).stream())
                        .findFirst();
    }

    /** Returns the department of a member of staff. */
    public Optional<String> findDepartment(String personId) {
        return transactions
                .run(connection -> EngineTransaction.of(connection).findStaff(personId))
                .map(member -> member.account().organisation());
    }
}
