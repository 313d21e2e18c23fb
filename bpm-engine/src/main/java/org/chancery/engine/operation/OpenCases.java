package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.history.HistoricActivityInstance;
import org.operaton.bpm.engine.history.HistoricTaskInstance;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.runtime.ActivityInstance;
import org.operaton.bpm.engine.runtime.ProcessInstance;
import org.operaton.bpm.engine.runtime.TransitionInstance;

/** Inspects, locks and suspends running cases. Requires a transaction. */
record OpenCases(ProcessEngine engine) {

    /** The engine's id suffix for the scope around a multi-instance activity. */
    static final String FRAME = "#multiInstanceBody";

    CaseFile find(Connection connection, String number) {
        return new CaseTable(connection).byNumber(number).orElseThrow(() -> new NotFound("case", number));
    }

    /** Checks that the actor may change the case and locks it optimistically. The loser of a conflict retries. */
    CaseFile take(Connection connection, Order order, String number) {
        CaseFile file = find(connection, number);
        if (file.applicant().equals(order.actor().personId())) {
            throw new NotPermitted("operation.own-case", Map.of());
        }
        ExecutionEntity root = root(file);
        if (root == null) {
            throw new AlreadyDone("operation.ended", Map.of());
        }
        root.forceUpdate();
        // reread, because the first read may be older than the locked revision
        return find(connection, number);
    }

    static ExecutionEntity root(CaseFile file) {
        return Context.getCommandContext().getExecutionManager().findExecutionById(file.rootId());
    }

    boolean isSuspended(CaseFile file) {
        ExecutionEntity root = root(file);
        return root != null && root.isSuspended();
    }

    void suspend(Connection connection, Order order, String number, boolean suspended) {
        CaseFile file = take(connection, order, number);
        if (isSuspended(file) == suspended) {
            throw new AlreadyDone(suspended ? "operation.suspended-already" : "operation.not-suspended", Map.of());
        }
        RuntimeService runtime = engine.getRuntimeService();
        processes(file)
                .map(ProcessInstance::getId)
                .forEach(suspended ? runtime::suspendProcessInstanceById : runtime::activateProcessInstanceById);
        order.tell(
                connection,
                new CaseTransitions(connection, file.rootId()).of(suspended ? "case-suspended" : "case-resumed"));
    }

    /** Returns the root process instance and the called instances that are still running. */
    Stream<ProcessInstance> processes(CaseFile file) {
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
                : tokens(tree).map(OpenCases::drawn).sorted().toList();
    }

    /** Returns the engine's activity id for each token. */
    static Stream<String> tokens(ActivityInstance visit) {
        List<String> inside = Stream.concat(
                        Stream.of(visit.getChildTransitionInstances()).map(TransitionInstance::getActivityId),
                        Stream.of(visit.getChildActivityInstances()).flatMap(OpenCases::tokens))
                .toList();
        boolean leaf = inside.isEmpty() && visit.getParentActivityInstanceId() != null;
        return leaf ? Stream.of(visit.getActivityId()) : inside.stream();
    }

    static String drawn(String element) {
        return element.replace(FRAME, "");
    }

    /** Returns the elements that the instance has entered. */
    Set<String> visited(String process) {
        return visits(process).map(visit -> drawn(visit.getActivityId())).collect(Collectors.toSet());
    }

    /** Returns the elements that the instance has completed at least once. */
    Set<String> completed(String process) {
        return visits(process)
                .filter(visit -> visit.getEndTime() != null && !visit.isCanceled())
                .map(visit -> drawn(visit.getActivityId()))
                .collect(Collectors.toSet());
    }

    /** Returns the completed user tasks in all of the case's processes, each with its version at that time. */
    List<HistoricTaskInstance> completedTasks(CaseFile file) {
        return engine.getHistoryService()
                .createHistoricTaskInstanceQuery()
                .rootProcessInstanceId(file.rootId())
                .taskDeleteReason("completed")
                .list();
    }

    private Stream<HistoricActivityInstance> visits(String process) {
        return engine
                .getHistoryService()
                .createHistoricActivityInstanceQuery()
                .processInstanceId(process)
                .list()
                .stream();
    }
}
