package org.chancery.engine.operaton;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.spi.record.BusinessTransition;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/** Provides access to the gated transaction of the current engine command. */
public final class GateTransactionContext {

    private GateTransactionContext() {}

    /** Returns the transaction of the command on this thread; empty if its database is not gated. */
    public static Optional<GateTransaction> current() {
        CommandContext context = Context.getCommandContext();
        if (context == null) {
            return Optional.empty();
        }
        return GateTransaction.of(context.getDbSqlSession().getSqlSession().getConnection());
    }

    static BusinessTransition newTransition(String type, Instant at, BusinessTransition.Model model, String root) {
        return new BusinessTransition(type, at).forCase(root).withModel(model);
    }
}
