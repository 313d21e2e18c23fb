package org.chancery.processes.scenario;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Intercepts each call from a scenario to an engine service. */
@FunctionalInterface
interface AsPeopleDo {

    /** @param own proceeds with the call, using the current contents of the argument array */
    Object call(String method, Object[] arguments, Supplier<Object> own);

    static <T> T before(Class<T> face, T own, AsPeopleDo front) {
        return face.cast(Proxy.newProxyInstance(
                face.getClassLoader(),
                new Class<?>[] {face},
                (proxy, method, arguments) ->
                        front.call(method.getName(), arguments, () -> invoke(own, method, arguments))));
    }

    private static Object invoke(Object own, Method method, Object[] arguments) {
        try {
            return method.invoke(own, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
