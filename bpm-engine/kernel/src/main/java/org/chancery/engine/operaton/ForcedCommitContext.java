package org.chancery.engine.operaton;

import org.operaton.bpm.engine.impl.cfg.TransactionState;
import org.operaton.bpm.engine.impl.cfg.standalone.StandaloneTransactionContext;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/**
 * Commits the connection after every successful command. MyBatis commits only if it wrote something itself, and does
 * not see direct writes on the connection.
 */
final class ForcedCommitContext extends StandaloneTransactionContext {

    ForcedCommitContext(CommandContext context) {
        super(context);
    }

    @Override
    public void commit() {
        fireTransactionEvent(TransactionState.COMMITTING);
        commandContext.getDbSqlSession().getSqlSession().commit(true);
        fireTransactionEvent(TransactionState.COMMITTED);
    }
}
