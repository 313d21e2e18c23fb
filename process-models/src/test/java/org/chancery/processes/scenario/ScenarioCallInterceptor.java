package org.chancery.processes.scenario;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Intercepts each call from a scenario to an engine service. */
@FunctionalInterface
interface ScenarioCallInterceptor {

    /** @param target proceeds with the call, using the current contents of the argument array */
    Object intercept(String method, Object[] arguments, Supplier<Object> target);

    static <T> T wrap(Class<T> serviceType, T target, ScenarioCallInterceptor interceptor) {
        return serviceType.cast(Proxy.newProxyInstance(
                serviceType.getClassLoader(),
                new Class<?>[] {serviceType},
                (proxy, method, arguments) ->
                        interceptor.intercept(method.getName(), arguments, () -> invoke(target, method, arguments))));
    }

    private static Object invoke(Object target, Method method, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
