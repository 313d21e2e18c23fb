package org.chancery.engine.admin;

import static org.chancery.engine.api.identity.ApprovalPolicy.DEVIATION;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.cases.CaseCertificationService.Finding;
import org.chancery.engine.api.cases.CaseService;

/**
 * Records the deviations caused by one migration, case by case through {@link CaseCertificationService}. The usual
 * rules apply, and witnesses see the same records as if two people had handled each case. Other findings stay open. The
 * recorded reason is the name of the operation's reason.
 */
public record MigrationDeviationRecorder(CaseCertificationService certification, CaseService cases) {

    /** The conformance checker's finding code. */
    private static final String MIGRATED = "migrated";

    /** Fails early for reasons that would reject every item. */
    static void requireSecondPerson(Connection connection, OperationContext operation, String migration) {
        BatchRepository table = new BatchRepository(connection);
        String person = operation.actor().personId();
        List<OperationContext> proposed = table.findBySubject(migration, BatchAction.PROPOSE).stream()
                .map(BatchRepository.StoredBatch::operation)
                .filter(one -> one.reason() == operation.reason())
                .toList();
        List<OperationContext> others = proposed.stream()
                .filter(one ->
                        DEVIATION.isSecondPerson(operation.actor(), one.actor().personId()))
                .toList();
        if (others.isEmpty()) {
            throw new NotPermitted(proposed.isEmpty() ? "operation.no-reason" : DEVIATION.samePersonCode(), Map.of());
        }
        if (operation.role() != Role.AUDITOR && others.stream().noneMatch(one -> one.role() == Role.AUDITOR)) {
            throw new NotPermitted("deviation.no-auditor", Map.of());
        }
        if (table.findById(migration).orElseThrow().batch().by().equals(person)) {
            throw new NotPermitted("deviation.own-action", Map.of());
        }
    }

    void propose(OperationContext operation, String migration, String number) {
        for (Finding open : findOpenDeviations(operation, migration, number)) {
            certification.propose(
                    operation.actor(), number, open.ref(), operation.reason().name());
        }
    }

    void confirm(OperationContext operation, String migration, String number) {
        for (Finding open : findOpenDeviations(operation, migration, number)) {
            CaseCertificationService.Proposal proposed = open.proposals().stream()
                    .filter(one -> one.reason().equals(operation.reason().name()))
                    .findFirst()
                    .orElseThrow(() -> new NotPermitted("operation.no-reason", Map.of()));
            certification.confirm(operation.actor(), number, open.ref(), proposed.leaf());
        }
    }

    /** Returns one deviation per process of the case that the batch migrated; never empty. */
    private List<Finding> findOpenDeviations(OperationContext operation, String migration, String number) {
        Set<Long> leaves = cases.auditTrail(operation.actor(), number).stream()
                .filter(step -> step.transition().equals(CaseMigrator.TRANSITION_TYPE))
                .filter(step -> migration.equals(step.details().get("batch")))
                .map(CaseService.Step::leaf)
                .collect(Collectors.toSet());
        List<Finding> found = certification.get(operation.actor(), number).findings().stream()
                .filter(remark -> remark.ref().code().equals(MIGRATED))
                .filter(remark -> leaves.contains(remark.ref().leaf()))
                .toList();
        if (found.isEmpty()) {
            throw new NotPermitted("operation.not-found-yet", Map.of());
        }
        List<Finding> open =
                found.stream().filter(remark -> remark.recorded().isEmpty()).toList();
        if (open.isEmpty()) {
            throw new AlreadyDone("deviation.recorded", Map.of());
        }
        return open;
    }
}
