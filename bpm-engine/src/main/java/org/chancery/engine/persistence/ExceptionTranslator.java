package org.chancery.engine.persistence;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.ProcessEngineException;

/**
 * Translates a service's infrastructure exceptions into engine exceptions. Messages from the driver, MyBatis and the
 * process engine quote statements and their values, and are of no use to the caller.
 */
public final class ExceptionTranslator {

    private ExceptionTranslator() {}

    /**
     * Wraps a service so that process engine and database errors become {@link EngineException}. Others pass through.
     */
    public static <T> T wrap(Class<T> serviceType, T delegate) {
        return serviceType.cast(Proxy.newProxyInstance(
                serviceType.getClassLoader(), new Class<?>[] {serviceType}, (proxy, method, args) -> {
                    try {
                        return method.invoke(delegate, args);
                    } catch (InvocationTargetException e) {
                        throw translate(e.getCause());
                    }
                }));
    }

    private static Throwable translate(Throwable thrown) {
        return thrown instanceof RuntimeException failure
                        && !(thrown instanceof EngineException)
                        && isInfrastructureError(failure)
                ? TransactionRunner.translate(failure)
                : thrown;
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
