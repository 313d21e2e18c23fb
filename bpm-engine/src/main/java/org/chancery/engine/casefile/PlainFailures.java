package org.chancery.engine.casefile;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.ProcessEngineException;

/**
 * Translates a service's infrastructure exceptions into engine exceptions. Messages from the driver, MyBatis and the
 * process engine quote statements and their values, and are of no use to the caller.
 */
public final class PlainFailures {

    private PlainFailures() {}

    /**
     * Wraps a service so that process engine and database errors become {@link EngineException}. Others pass through.
     */
    public static <T> T of(Class<T> face, T own) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, args) -> {
            try {
                return method.invoke(own, args);
            } catch (InvocationTargetException e) {
                throw plain(e.getCause());
            }
        }));
    }

    private static Throwable plain(Throwable thrown) {
        return thrown instanceof RuntimeException failure && !(thrown instanceof EngineException) && isTheirs(failure)
                ? Transactions.refusal(failure)
                : thrown;
    }

    private static boolean isTheirs(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProcessEngineException || cause instanceof SQLException) {
                return true;
            }
        }
        return false;
    }
}
