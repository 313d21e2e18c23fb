package org.chancery.engine.notification;

import java.sql.Connection;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.operaton.bpm.engine.impl.cfg.TransactionState;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.CommandContextListener;

/**
 * Runs just before a command commits, when the tables show the case's final state. Listeners run in the order of their
 * registration, and equal ones run once.
 */
interface CaseCommitListener extends CommandContextListener {

    String caseNumber();

    /** The case is locked. The engine's entities can no longer be changed. */
    void beforeCommit(Connection connection);

    default void register() {
        Context.getCommandContext().registerCommandContextListener(this);
    }

    /** Locks the case before the engine locks its own rows, as all other commands do. */
    @Override
    default void onCommandContextClose(CommandContext context) {
        Connection connection = CommandTransactionRunner.connection(context);
        new CaseRepository(connection).lock(caseNumber());
        context.getTransactionContext()
                .addTransactionListener(TransactionState.COMMITTING, committing -> beforeCommit(connection));
    }

    @Override
    default void onCommandFailed(CommandContext context, Throwable failure) {
        // nothing changed, so there is nothing to notify
    }
}
