package org.chancery.engine.cases;

import java.util.List;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.bpmn.behavior.CallActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.operaton.bpm.engine.impl.core.variable.mapping.value.NullValueProvider;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.util.xml.Element;

/** Adds the {@link CaseLifecycleListener} to the start and end of every process, and passes on the case number. */
public final class CaseParseListener extends AbstractBpmnParseListener {

    private final ExecutionListener listener;

    public CaseParseListener(ExecutionListener listener) {
        this.listener = listener;
    }

    @Override
    public void parseRootElement(Element root, List<ProcessDefinitionEntity> processes) {
        processes.forEach(process -> {
            process.addBuiltInListener(ExecutionListener.EVENTNAME_START, listener);
            process.addBuiltInListener(ExecutionListener.EVENTNAME_END, listener);
        });
    }

    @Override
    public void parseCallActivity(Element element, ScopeImpl scope, ActivityImpl activity) {
        if (activity.getActivityBehavior() instanceof CallActivityBehavior call) {
            call.getCallableElement().setBusinessKeyValueProvider(new NullValueProvider() {
                @Override
                public Object getValue(VariableScope caller) {
                    return ((DelegateExecution) caller).getProcessBusinessKey();
                }
            });
        }
    }
}
