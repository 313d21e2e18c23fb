package org.chancery.engine.node;

import org.operaton.bpm.dmn.engine.delegate.DmnDecisionEvaluationEvent;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.producer.DefaultDmnHistoryEventProducer;

/** Keeps decisions outside a case out of the history. Their inputs may be personal, and no erasure covers them (I6). */
final class CaseDecisionHistoryProducer extends DefaultDmnHistoryEventProducer {

    @Override
    public HistoryEvent createDecisionEvaluatedEvt(DmnDecisionEvaluationEvent standalone) {
        return null;
    }
}
