package org.chancery.engine.task;

import java.sql.Connection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseStaff;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Finds out who has really worked on a case, whatever its model prescribes. */
public final class CaseStaffReader {

    private CaseStaffReader() {}

    /** Locks the case, so that nobody intervenes in it or joins it meanwhile. */
    public static CaseStaff read(ExecutionEntity execution, Predicate<String> groups) {
        CaseLock.acquire(execution);
        Connection connection = TaskAuthorizationSession.connection();
        SeparationOfDutiesCheck separation = new SeparationOfDutiesCheck(execution);
        Set<String> operators = separation.involvements().stream()
                .filter(SeparationOfDutiesCheck.Involvement::isIntervention)
                .map(SeparationOfDutiesCheck.Involvement::person)
                .collect(Collectors.toSet());
        Set<String> excluded = new HashSet<>(operators);
        excluded.addAll(ActorAuthority.participants(
                new CaseRepository(connection).findByRoot(execution.getRootProcessInstanceId())));

        Set<ProcessStepRef> tasks = findDepartmentTasks(connection, execution, groups);
        Map<ProcessStepRef, Set<String>> performers = separation.involvements().stream()
                .filter(one -> tasks.contains(one.step()) && !excluded.contains(one.person()))
                .filter(one -> !separation.isVoid(one.step()))
                .collect(Collectors.groupingBy(
                        SeparationOfDutiesCheck.Involvement::step,
                        Collectors.mapping(SeparationOfDutiesCheck.Involvement::person, Collectors.toSet())));
        boolean approvedByTwo = performers.keySet().stream()
                .anyMatch(step -> separation.separatedFrom(step).stream()
                        .filter(performers::containsKey)
                        .anyMatch(other -> Collections.disjoint(performers.get(step), performers.get(other))));

        Set<String> clerks = new HashSet<>();
        performers.values().forEach(clerks::addAll);
        // The history lacks the task that is being completed.
        ActorContext.current()
                .filter(actor -> actor.hasAnyRole(Actor.Role.CLERK, Actor.Role.SUPERVISOR))
                .ifPresent(actor -> clerks.add(actor.personId()));
        TaskAuthorizationSession.current().represented.ifPresent(clerks::add);
        clerks.removeAll(excluded);
        return new CaseStaff(clerks, operators, approvedByTwo, separation.hasUnreviewedIntervention());
    }

    /** Returns whether anyone has changed the case by hand, other than by a migration that skipped nothing. */
    public static boolean wasChanged(ExecutionEntity execution) {
        return new SeparationOfDutiesCheck(execution)
                .involvements().stream()
                        .anyMatch(one -> one.isIntervention()
                                && !one.step().element().equals(SeparationOfDutiesCheck.EQUIVALENT_MIGRATION));
    }

    private static Set<ProcessStepRef> findDepartmentTasks(
            Connection connection, ExecutionEntity execution, Predicate<String> groups) {
        DeploymentCache models = Context.getProcessEngineConfiguration().getDeploymentCache();
        return Stream.concat(
                        Stream.of(execution.getProcessDefinitionId()),
                        CaseHistoryService.findReachedSteps(connection, execution.getRootProcessInstanceId()).stream()
                                .map(CaseHistoryService.StepRef::definitionId))
                .distinct()
                .map(models::findDeployedProcessDefinitionById)
                .flatMap(process -> process.getTaskDefinitions().values().stream()
                        .filter(task -> !task.getCandidateGroupIdExpressions().isEmpty()
                                && task.getCandidateGroupIdExpressions().stream()
                                        .map(Expression::getExpressionText)
                                        .allMatch(group -> groups.test(group) && !group.endsWith("-worker")))
                        .map(task -> new ProcessStepRef(process.getKey(), task.getKey())))
                .collect(Collectors.toSet());
    }
}
