package org.chancery.engine.h2;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Shared by all JDBC proxies. The JDK remembers the access check of only one calling class per method. */
public final class JdbcProxies {

    private JdbcProxies() {}

    /** Calls the method, and throws what it throws. */
    public static Object call(Object target, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
