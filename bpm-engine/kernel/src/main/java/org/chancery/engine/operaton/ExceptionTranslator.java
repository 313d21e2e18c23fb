package org.chancery.engine.operaton;

import java.sql.SQLException;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.operaton.bpm.engine.ProcessEngineException;

/**
 * Translates a service's infrastructure exceptions into engine exceptions. Messages from the driver, MyBatis and the
 * process engine quote statements and their values, and are of no use to the caller.
 */
public record ExceptionTranslator(ServiceInvoker next) implements ServiceInvoker {

    @Override
    public Object invoke(ServiceCall call) {
        try {
            return next.invoke(call);
        } catch (EngineException e) {
            throw e;
        } catch (RuntimeException e) {
            throw isInfrastructureError(e) ? CommandTransactionRunner.translate(e) : e;
        }
    }

    private static boolean isInfrastructureError(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProcessEngineException || cause instanceof SQLException) {
                return true;
            }
        }
        return false;
    }
}
