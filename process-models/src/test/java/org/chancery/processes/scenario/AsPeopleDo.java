package org.chancery.processes.scenario;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Stands between a scenario and a face of the engine, and has the say on each call. */
@FunctionalInterface
interface AsPeopleDo {

    /** @param own makes the call, with the arguments as they are then */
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
