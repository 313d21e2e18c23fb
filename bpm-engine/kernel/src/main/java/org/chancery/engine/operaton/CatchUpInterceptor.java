package org.chancery.engine.operaton;

import org.chancery.engine.api.EngineException;
import org.chancery.engine.gate.CommitGate;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandInterceptor;

/**
 * Delays commands briefly while the node catches up, which usually takes less than a second. Without a quorum there is
 * no delay: reads are served and writes are rejected immediately. Jobs are never delayed, because the recovery
 * coordinator waits for them.
 */
final class CatchUpInterceptor extends CommandInterceptor {

    private static final long MAX_WAIT_MILLIS = 2_000;

    private final CommitGate gate;

    CatchUpInterceptor(CommitGate gate) {
        this.gate = gate;
    }

    @Override
    public <T> T execute(Command<T> command) {
        if (!gate.isOpen()
                && Context.getCommandContext() == null
                && Context.getJobExecutorContext() == null
                && gate.canReopenSoon()) {
            try {
                gate.awaitOpen(MAX_WAIT_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new EngineException.NotCurrent(e);
            }
        }
        return next.execute(command);
    }
}
