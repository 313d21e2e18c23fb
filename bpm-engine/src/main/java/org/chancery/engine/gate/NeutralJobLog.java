package org.chancery.engine.gate;

import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.producer.CacheAwareHistoryEventProducer;
import org.operaton.bpm.engine.runtime.Job;

/** The engine's history logs a job's failure by a way of its own, past {@link RefusedJobs}: it keeps no more of it. */
final class NeutralJobLog extends CacheAwareHistoryEventProducer {

    @Override
    public HistoryEvent createHistoricJobLogFailedEvt(Job job, Throwable exception) {
        return super.createHistoricJobLogFailedEvt(job, exception == null ? null : NeutralFailure.kept(exception));
    }
}
