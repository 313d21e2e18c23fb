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

/** Running cases: where they stand, and whether they are halted. To be asked within a transaction. */
record OpenCases(ProcessEngine engine) {

    /** What the engine calls the frame around an activity of several instances, behind its id. */
    static final String FRAME = "#multiInstanceBody";

    CaseFile find(Connection connection, String number) {
        return new CaseTable(connection).byNumber(number).orElseThrow(() -> new NotFound("case", number));
    }

    /** A case that this person may change. Of two who take it at once, one loses and looks again. */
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
        // read again: what was read before the root may be older than the revision on which this act rests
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

    /** Its own, and those that it has called and that still run. */
    Stream<ProcessInstance> processes(CaseFile file) {
        return engine
                .getRuntimeService()
                .createProcessInstanceQuery()
                .rootProcessInstanceId(file.rootId())
                .list()
                .stream();
    }

    /** Elements of this process instance, one for each token, sorted. */
    List<String> tokens(String process) {
        ActivityInstance tree = engine.getRuntimeService().getActivityInstance(process);
        return tree == null
                ? List.of()
                : tokens(tree).map(OpenCases::drawn).sorted().toList();
    }

    /** As the engine names them. */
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

    /** Elements that it has entered. */
    Set<String> visited(String process) {
        return visits(process).map(visit -> drawn(visit.getActivityId())).collect(Collectors.toSet());
    }

    /** Elements that it has completed at least once. */
    Set<String> completed(String process) {
        return visits(process)
                .filter(visit -> visit.getEndTime() != null && !visit.isCanceled())
                .map(visit -> drawn(visit.getActivityId()))
                .collect(Collectors.toSet());
    }

    /** The tasks that persons have completed in any of its processes, each under the version that it had then. */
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
