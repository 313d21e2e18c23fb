package org.chancery.engine.documents;

import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.task.TaskDefinition;
import org.operaton.bpm.engine.impl.util.xml.Element;

/** Deletes a task's drafts in the transaction that completes or cancels it, whatever the entry point. */
public final class TaskDraftCleanupListener extends AbstractBpmnParseListener {

    private final TaskListener deleteDrafts = task ->
            Jdbc.update(CommandTransactionRunner.connection(), "delete from CH_DRAFT where TASK_ID_ = ?", task.getId());

    @Override
    public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
        TaskDefinition task = ((UserTaskActivityBehavior) activity.getActivityBehavior()).getTaskDefinition();
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_COMPLETE, deleteDrafts);
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_DELETE, deleteDrafts);
    }
}
