package org.chancery.engine.operaton;

import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.producer.CacheAwareHistoryEventProducer;
import org.operaton.bpm.engine.runtime.Job;

/**
 * Redacts failures in the historic job log, which the engine writes without using {@link GateAwareFailedJobFactory}.
 */
final class RedactingJobLogProducer extends CacheAwareHistoryEventProducer {

    @Override
    public HistoryEvent createHistoricJobLogFailedEvt(Job job, Throwable exception) {
        return super.createHistoricJobLogFailedEvt(
                job, exception == null ? null : RedactedException.forStorage(exception));
    }
}
