package org.chancery.engine.command;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.EngineServices;

/**
 * Presents an interceptor chain as service interfaces. Default methods run on the proxy, so each call that they make
 * passes through the chain.
 */
public final class ServiceProxies implements EngineServices {

    private final UnaryOperator<Class<?>> interfaces;
    private final ServiceInvoker chain;
    private final Map<Class<?>, Object> proxies = new ConcurrentHashMap<>();

    /** @param interfaces maps a service to the interface that its proxy implements: itself or an extension */
    public ServiceProxies(UnaryOperator<Class<?>> interfaces, ServiceInvoker chain) {
        this.interfaces = interfaces;
        this.chain = chain;
    }

    @Override
    public <T> T service(Class<T> type) {
        return type.cast(proxies.computeIfAbsent(type, this::createProxy));
    }

    private Object createProxy(Class<?> service) {
        Class<?> type = interfaces.apply(service);
        List<Method> declared = Stream.of(service.getMethods())
                .filter(method -> method.isAnnotationPresent(Permission.class))
                .toList();
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(service);
            }
            requireEnabled(service, method);
            List<Object> values = arguments == null ? List.of() : Arrays.asList(arguments);
            if (method.isDefault()) {
                // A cross-shard override may read the shards before it calls any of them.
                declared.stream()
                        .filter(original -> original.getName().equals(method.getName())
                                && Arrays.equals(original.getParameterTypes(), method.getParameterTypes()))
                        .forEach(original -> AuthorizationInterceptor.authorize(original, values));
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return chain.invoke(new ServiceCall(service, method, values));
        });
    }

    /** The node's own calls pass, so that it can start. The gate still rejects their rows. */
    private static void requireEnabled(Class<?> service, Method method) {
        EngineModules.findPendingOwner(service).ifPresent(feature -> {
            Permission permission = method.getAnnotation(Permission.class);
            if (permission == null || permission.value() != Permission.Check.NODE) {
                throw new EngineException.NotPermitted("nodes.not-enabled", Map.of("feature", feature));
            }
        });
    }
}
