package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.task.OwnCaseCheck;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.runtime.ActivityInstance;
import org.operaton.bpm.engine.runtime.ProcessInstance;
import org.operaton.bpm.engine.runtime.TransitionInstance;

/** Inspects, locks and suspends running cases. Requires a transaction. */
record RunningCaseOperations(ProcessEngine engine) {

    /** The engine's id suffix for the scope around a multi-instance activity. */
    static final String MULTI_INSTANCE_SUFFIX = "#multiInstanceBody";

    CaseEntity require(Connection connection, String number) {
        return new CaseRepository(connection).findByNumber(number).orElseThrow(() -> new NotFound("case", number));
    }

    /** Checks that the actor may change the case and locks it optimistically. The loser of a conflict retries. */
    CaseEntity lockForChange(Connection connection, OperationContext operation, String number) {
        CaseEntity file = require(connection, number);
        if (OwnCaseCheck.isOwnCase(connection, file, operation.actor().personId())) {
            throw new NotPermitted("operation.own-case", Map.of());
        }
        if (OwnCaseCheck.isRecused(connection, number, operation.actor().personId())) {
            throw new NotPermitted("appeal.recused", Map.of());
        }
        ExecutionEntity root = root(file);
        if (root == null) {
            throw new AlreadyDone("operation.ended", Map.of());
        }
        root.forceUpdate();
        // reread, because the first read may be older than the locked revision
        return require(connection, number);
    }

    static ExecutionEntity root(CaseEntity file) {
        return Context.getCommandContext().getExecutionManager().findExecutionById(file.rootId());
    }

    boolean isSuspended(CaseEntity file) {
        ExecutionEntity root = root(file);
        return root != null && root.isSuspended();
    }

    void suspend(Connection connection, OperationContext operation, String number, boolean suspended) {
        CaseEntity file = lockForChange(connection, operation, number);
        if (isSuspended(file) == suspended) {
            throw new AlreadyDone(suspended ? "operation.suspended-already" : "operation.not-suspended", Map.of());
        }
        RuntimeService runtime = engine.getRuntimeService();
        processes(file)
                .map(ProcessInstance::getId)
                .forEach(suspended ? runtime::suspendProcessInstanceById : runtime::activateProcessInstanceById);
        operation.record(
                connection,
                new CaseEventRecorder(connection, file.rootId())
                        .newTransition(suspended ? "case-suspended" : "case-resumed"));
    }

    /** Returns the root process instance and the called instances that are still running. */
    Stream<ProcessInstance> processes(CaseEntity file) {
        return engine
                .getRuntimeService()
                .createProcessInstanceQuery()
                .rootProcessInstanceId(file.rootId())
                .list()
                .stream();
    }

    /** Returns the element of each token in the process instance, sorted. */
    List<String> tokens(String process) {
        ActivityInstance tree = engine.getRuntimeService().getActivityInstance(process);
        return tree == null
                ? List.of()
                : tokens(tree)
                        .map(RunningCaseOperations::modelElementId)
                        .sorted()
                        .toList();
    }

    /** Returns the engine's activity id for each token. */
    static Stream<String> tokens(ActivityInstance activity) {
        List<String> inside = Stream.concat(
                        Stream.of(activity.getChildTransitionInstances()).map(TransitionInstance::getActivityId),
                        Stream.of(activity.getChildActivityInstances()).flatMap(RunningCaseOperations::tokens))
                .toList();
        boolean leaf = inside.isEmpty() && activity.getParentActivityInstanceId() != null;
        return leaf ? Stream.of(activity.getActivityId()) : inside.stream();
    }

    static String modelElementId(String element) {
        return element.replace(MULTI_INSTANCE_SUFFIX, "");
    }

    /** Returns the elements that the instance has entered. */
    Set<String> visited(String process) {
        return history().findActivities(process).stream()
                .map(activity -> modelElementId(activity.element()))
                .collect(Collectors.toSet());
    }

    /** Returns the elements that the instance has completed at least once. */
    Set<String> completed(String process) {
        return history().findActivities(process).stream()
                .filter(activity -> activity.completed().isPresent())
                .map(activity -> modelElementId(activity.element()))
                .collect(Collectors.toSet());
    }

    CaseHistoryService history() {
        return new CaseHistoryService(engine);
    }
}
