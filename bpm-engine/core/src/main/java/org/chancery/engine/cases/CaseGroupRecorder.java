package org.chancery.engine.cases;

import java.util.List;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.operaton.bpm.engine.impl.history.event.HistoricIdentityLinkLogEventEntity;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.event.HistoryEventTypes;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.operaton.bpm.engine.task.IdentityLinkType;

/** Stores the groups to which a case's tasks are offered, because they may see the case from then on. */
public final class CaseGroupRecorder implements HistoryEventHandler {

    @Override
    public void handleEvents(List<HistoryEvent> events) {
        events.forEach(this::handleEvent);
    }

    @Override
    public void handleEvent(HistoryEvent event) {
        if (event instanceof HistoricIdentityLinkLogEventEntity link
                && link.isEventOfType(HistoryEventTypes.IDENTITY_LINK_ADD)
                && IdentityLinkType.CANDIDATE.equals(link.getType())
                && link.getGroupId() != null
                && link.getRootProcessInstanceId() != null) {
            new CaseRepository(CommandTransactionRunner.connection())
                    .addGroup(link.getRootProcessInstanceId(), link.getGroupId(), link.getTaskId());
        }
    }
}
