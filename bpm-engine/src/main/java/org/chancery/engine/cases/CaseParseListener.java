package org.chancery.engine.cases;

import java.util.List;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.util.xml.Element;

/** Adds the {@link CaseLifecycleListener} to the start and end of every process when a model is parsed. */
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
}
