package org.chancery.engine.flow;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.runtime.CorrelationHandlerResult;
import org.operaton.bpm.engine.impl.runtime.CorrelationSet;
import org.operaton.bpm.engine.impl.runtime.DefaultCorrelationHandler;

/** Delivers a message to all receivers, except those that an earlier receiver's steps have cancelled. */
final class BroadcastCorrelationHandler extends DefaultCorrelationHandler {

    /** Operaton delivers while it iterates, so the list's iterator tests each receiver when its turn comes. */
    @Override
    public List<CorrelationHandlerResult> correlateMessages(CommandContext context, String name, CorrelationSet keys) {
        return new ArrayList<>(super.correlateMessages(context, name, keys)) {
            @Override
            public Iterator<CorrelationHandlerResult> iterator() {
                return stream()
                        .filter(result -> result.getExecutionEntity() == null
                                || result.getExecutionEntity().getEventSubscriptions().stream()
                                        .anyMatch(waiting -> name == null || name.equals(waiting.getEventName())))
                        .iterator();
            }
        };
    }
}
