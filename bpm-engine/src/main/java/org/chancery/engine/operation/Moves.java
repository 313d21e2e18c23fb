package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Move;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.Outline;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.runtime.ProcessInstanceModificationBuilder;

/**
 * Moves the tokens of a case within the {@link MoveRules}. The gate records the instructions; this class adds the
 * reason.
 */
record Moves(OpenCases cases, DeployedFiles files) {

    static Ways ways(DeployedFiles files, String definitionId) {
        return new Ways(
                files.outline(definitionId).steps(), files.process(definitionId).flows());
    }

    MoveRules rules(CaseFile file) {
        return new MoveRules(
                ways(files, file.definitionId()),
                cases.tokens(file.rootId()),
                cases.visited(file.rootId()),
                cases.completed(file.rootId()));
    }

    void modify(Connection connection, Order order, String number, Move move) {
        move(connection, order, cases.take(connection, order, number), move, "course-changed");
    }

    void restart(Connection connection, Order order, String number, List<String> seen) {
        CaseFile file = cases.take(connection, order, number);
        if (file.status() != Status.OPEN && file.status() != Status.SUPPLEMENT_ASKED) {
            throw new NotPermitted("operation.decided", Map.of());
        }
        move(connection, order, file, new Move(seen, seen, rules(file).first()), "restarted");
    }

    private void move(Connection connection, Order order, CaseFile file, Move move, String type) {
        if (cases.isSuspended(file)) {
            throw new NotPermitted("case.suspended", Map.of());
        }
        MoveRules rules = rules(file);
        if (!rules.tokens().equals(move.seen())) {
            throw new AlreadyDone("operation.moved-on", Map.of());
        }
        List<String> begin = move.begin().stream().distinct().toList();
        rules.check(move.cancel(), begin);
        RuntimeService runtime = cases.engine().getRuntimeService();
        ProcessInstanceModificationBuilder change = runtime.createProcessInstanceModification(file.rootId());
        OpenCases.tokens(runtime.getActivityInstance(file.rootId()))
                .distinct()
                .filter(token -> move.cancel().contains(OpenCases.drawn(token)))
                .forEach(change::cancelAllForActivity);
        Map<String, Outline.Step> steps = files.outline(file.definitionId()).steps();
        begin.forEach(id -> change.startBeforeActivity(steps.get(id).many() ? id + OpenCases.FRAME : id));
        order.tell(
                connection,
                new CaseTransitions(connection, file.rootId())
                        .of(type)
                        .with("stood", rules.tokens().stream().distinct().toList())
                        .with("cancelled", move.cancel().stream().distinct().toList())
                        .with("begun", begin));
        change.execute();
    }
}
